package dev.vedette.launcher.node;

import dev.vedette.store.keyspace.KeyHash;
import dev.vedette.store.keyspace.Keyspace;
import dev.vedette.store.thread.Scheduling;
import java.util.concurrent.CompletableFuture;

/**
 * Initializes the slow parts of the JDK that every server needs on a second processor, while the main thread reads the
 * configuration and opens the jars.
 */
public final class Preloading {

    private Preloading() {}

    /**
     * Begins it. Wait for the result before Netty starts: the classes of native memory depend on one another, and two threads that
     * initialize them in different orders can deadlock. What Netty has no part in goes on afterwards.
     */
    public static CompletableFuture<Void> begin() {
        CompletableFuture<Void> shared = new CompletableFuture<>();
        Thread.ofPlatform().daemon().name("vedette-preload").start(() -> {
            try {
                initializeShared();
                shared.complete(null);
                Keyspace.prepare();
            } catch (RuntimeException | Error failure) {
                // Whoever needs the part that failed meets the failure again, and reports it.
                shared.complete(null);
            }
        });
        return shared;
    }

    private static void initializeShared() {
        // The security providers: for the seed, and for the temporary files of Netty's native libraries.
        KeyHash.of(new byte[0], 0, 0);
        // The native linker, and with it the generator of method handles' classes.
        Scheduling.prepare();
    }
}
