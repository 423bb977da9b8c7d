/**
 * The test kit. {@link dev.vedette.testkit.Program} runs processes, {@link dev.vedette.testkit.Node} and {@link
 * dev.vedette.testkit.Servers} run Vedette's or Redis's servers, {@link dev.vedette.testkit.TestClient} sends commands, and
 * {@link dev.vedette.testkit.Eventually} waits.
 *
 * <p>Tests must pass on a busy machine. Wait for the exact condition that the next step needs, and leave the timeout to
 * {@code Eventually} unless the duration itself is under test.
 */
@NullMarked
package dev.vedette.testkit;

import org.jspecify.annotations.NullMarked;
