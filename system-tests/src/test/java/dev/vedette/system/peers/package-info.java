/**
 * Data exchange with Redis 7.0, Redis 8.8 and Valkey 9.1. The {@code *IT} classes need only Redis 7.0; {@code make
 * test-peers} runs the {@code *Live} classes.
 */
@NullMarked
package dev.vedette.system.peers;

import org.jspecify.annotations.NullMarked;
