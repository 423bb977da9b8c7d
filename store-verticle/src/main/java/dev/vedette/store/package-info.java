/**
 * The store verticle, the assembly of its parts, and its API.
 *
 * <p>Input: the configuration, clients' RESP connections, and {@code ToStore} records. Output: replies, data files, and
 * {@code ToReplication} records. Thread: the verticle's event loop, except for the methods of {@link
 * dev.vedette.store.StoreVerticle} that are marked thread-safe.
 */
@NullMarked
package dev.vedette.store;

import org.jspecify.annotations.NullMarked;
