/**
 * Acceptance tests of {@code vedette restore} and {@code vedette cluster restore}, {@code import} and {@code export}. They use
 * only the tools' arguments, output and exit status, and read the data with a client of their own. {@code make
 * test-transfers} runs the long rounds.
 */
@NullMarked
package dev.vedette.system.transfer;

import org.jspecify.annotations.NullMarked;
