package dev.vedette.launcher.node;

import dev.vedette.store.StoreServer;
import dev.vedette.store.keyspace.Keyspace;
import dev.vedette.store.machine.Jars;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import java.lang.foreign.Arena;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.util.concurrent.CompletableFuture;

/**
 * Initializes the slow parts of Netty and the JDK that every server needs on a second processor, in the order in which they
 * are needed, while the main thread reads the configuration and starts Vert.x.
 */
public final class Preloading {

    private Preloading() {}

    /**
     * Begins it, once Netty's logging is set up. Wait for the result before the store starts: the classes of native memory depend on
     * one another, and two threads that initialize them in different orders can deadlock. The rest goes on afterwards.
     */
    public static CompletableFuture<Void> begin() {
        nameSelectors();
        CompletableFuture<Void> shared = new CompletableFuture<>();
        Thread.ofPlatform().daemon().name("vedette-preload").start(() -> {
            try {
                TransportChoice.of();
                initializeNativeMemory();
                shared.complete(null);
                readAnnotations();
                Keyspace.prepare();
                Jars.openOwn();
            } catch (RuntimeException | Error failure) {
                // Whoever needs the part that failed meets the failure again, and reports it.
                shared.complete(null);
            }
        });
        return shared;
    }

    /** What the main thread can do while Netty is being initialized, without which Vert.x cannot start. */
    public static void meanwhile() {
        // Reads the JDK's security settings, which Netty's transport is about to need.
        var _ = InetAddress.getLoopbackAddress();
        StoreServer.prepare();
    }

    /** Netty asks each handler about its annotations, and the JDK generates a class for each kind of them. */
    private static void readAnnotations() {
        var _ = ChannelInitializer.class.getAnnotations();
        for (Method method : ChannelInboundHandlerAdapter.class.getDeclaredMethods()) {
            var _ = method.getAnnotations();
        }
    }

    /** Names the JDK's own choice, which it makes only after it has looked for another in every jar. */
    private static void nameSelectors() {
        if (System.getProperty("os.name", "").equals("Linux")) {
            System.getProperties()
                    .putIfAbsent("java.nio.channels.spi.SelectorProvider", "sun.nio.ch.EPollSelectorProvider");
        }
    }

    private static void initializeNativeMemory() {
        try (Arena arena = Arena.ofConfined()) {
            arena.allocate(ValueLayout.JAVA_LONG).set(ValueLayout.JAVA_LONG, 0, 0);
        }
        Linker.nativeLinker().defaultLookup();
    }
}
