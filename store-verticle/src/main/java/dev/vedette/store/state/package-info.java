/**
 * The state that commands read and change besides the keyspace: sessions, client tables, the change stream, the reply
 * gate, memory accounting and statistics. The subpackages do no I/O and run on the store's event loop.
 */
@ApiStatus.Internal
@NullMarked
package dev.vedette.store.state;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
