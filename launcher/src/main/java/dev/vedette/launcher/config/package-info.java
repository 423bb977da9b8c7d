/**
 * Parses the command line of a server or sentinel as redis-server does.
 *
 * <p>Input: the arguments of main and, for {@code -}, standard input. Output: a {@link
 * dev.vedette.launcher.config.CommandLine}, from which {@link dev.vedette.store.config.ServerConfig} is parsed. Main
 * thread only.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.launcher.config;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
