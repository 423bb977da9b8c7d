/**
 * What tests of all modules share. {@link dev.vedette.testkit.Eventually} waits, and says in a failure what it waited
 * for and what was there instead; {@link dev.vedette.testkit.Ports} gives ports that nobody else takes.
 *
 * <p>Tests must hold on a machine that is busy with other things: wait for the very thing that the next line needs, not for
 * something that usually comes later, and leave the limit to {@code Eventually}, unless the time itself is tested.
 */
@NullMarked
package dev.vedette.testkit;

import org.jspecify.annotations.NullMarked;
