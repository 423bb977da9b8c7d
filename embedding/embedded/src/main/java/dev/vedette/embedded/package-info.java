/**
 * Runs a Redis-compatible server, or a replication group with sentinels, from any Java 17 program. Start with {@link
 * dev.vedette.embedded.VedetteDeployment}.
 *
 * <p>The library sets no system property, log handler, signal handler or shutdown hook, and never exits the JVM. Each
 * node logs to the {@link java.lang.System.Logger} {@code dev.vedette.server.<port>} or {@code
 * dev.vedette.sentinel.<port>}.
 */
@NullMarked
package dev.vedette.embedded;

import org.jspecify.annotations.NullMarked;
