package dev.vedette.launcher.node;

import dev.vedette.store.keyspace.KeyHash;
import dev.vedette.store.thread.Scheduling;
import java.util.concurrent.CompletableFuture;

/**
 * Initializes the slow parts of the JDK that every server needs on a second processor, while the main thread reads the
 * configuration and opens the jars.
 */
public final class Preloading {

    private Preloading() {}

    /**
     * Begins it. Wait for the end before Netty starts: it initializes some of the same classes, and two threads that do so in
     * different orders can deadlock.
     */
    public static CompletableFuture<Void> begin() {
        return CompletableFuture.runAsync(
                        Preloading::run,
                        task -> Thread.ofPlatform()
                                .daemon()
                                .name("vedette-preload")
                                .start(task))
                // Whoever needs the part that failed meets the failure again, and reports it.
                .exceptionally(failure -> null);
    }

    private static void run() {
        // The security providers: for the seed, and for the temporary files of Netty's native libraries.
        KeyHash.of(new byte[0], 0, 0);
        // The native linker, and with it the generator of method handles' classes.
        Scheduling.prepare();
    }
}
