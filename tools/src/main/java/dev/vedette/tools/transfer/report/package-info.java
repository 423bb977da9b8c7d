/**
 * The text that a transfer prints for the operator.
 *
 * <p>In: the steps' results and the command line. Out: findings, the closing report, and shell commands without
 * passwords. Runs on the command's thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.tools.transfer.report;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
