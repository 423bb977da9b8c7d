/**
 * {@code vedette group}: changes the members, users and settings of a group of nodes.
 *
 * <p>Input: the command line. Output: SENTINEL NODE at one node, which checks and commits the change. Commands block the main thread.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.tools.group;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
