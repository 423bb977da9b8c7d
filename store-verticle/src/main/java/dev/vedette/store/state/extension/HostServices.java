package dev.vedette.store.state.extension;

import dev.vedette.keyspace.Value;
import dev.vedette.store.extension.FreeMemory;
import dev.vedette.store.extension.KeyContent;
import dev.vedette.store.extension.Shards;
import dev.vedette.store.state.disk.PersistenceState;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The services for extensions that higher layers of the store provide.
 *
 * @param eventLoop runs a task in a later event-loop iteration; thread-safe
 * @param afterScripts runs a task at once, or after the running script
 * @param evict see {@link dev.vedette.store.extension.ExtensionHost#evict}
 * @param freeBytes the memory left for temporary objects
 * @param shards returns null outside cluster mode
 */
public record HostServices(
        Executor eventLoop,
        Executor afterScripts,
        ContentReader contents,
        Supplier<FreeMemory> freeMemory,
        BooleanSupplier evict,
        LongSupplier freeBytes,
        LongSupplier usedBytes,
        PersistenceState persistence,
        Supplier<@Nullable Shards> shards) {

    /** Adapts a value for extensions. */
    @FunctionalInterface
    public interface ContentReader {

        /** Returns null if the value is neither a hash nor a JSON document. */
        @Nullable
        KeyContent contentOf(Value value, long expireAtMillis);
    }
}
