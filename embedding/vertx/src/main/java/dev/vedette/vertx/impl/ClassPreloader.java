package dev.vedette.vertx.impl;

import dev.vedette.assembly.BundledExtensions;
import dev.vedette.replication.ReplicationVerticle;
import dev.vedette.store.StoreServer;
import dev.vedette.store.StoreVerticle;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.AdaptiveByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.UnpooledHeapByteBuf;
import io.vertx.core.net.NetServerOptions;
import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/** Loads a server's classes on a second core while the first node loads Vert.x. Class loading dominates the first start. */
final class ClassPreloader implements Runnable {

    private static final AtomicBoolean STARTED = new AtomicBoolean();

    private ClassPreloader() {}

    /** Starts a short-lived thread, once per class loader. */
    static void start() {
        if (!STARTED.getAndSet(true)) {
            Thread thread = new Thread(null, new ClassPreloader(), "vedette-preload", 0, false);
            thread.setContextClassLoader(ClassPreloader.class.getClassLoader());
            thread.setDaemon(true);
            thread.start();
        }
    }

    @Override
    public void run() {
        BundledExtensions.install();
        StoreServer.loadCommands();
        link(
                "io.netty.buffer.",
                List.of(UnpooledHeapByteBuf.class, PooledByteBufAllocator.class, AdaptiveByteBufAllocator.class));
        link(
                "dev.vedette.",
                List.of(
                        StoreServer.class,
                        StoreVerticle.class,
                        ReplicationVerticle.class,
                        NetServerOptions.class,
                        ServerBootstrap.class));
    }

    /** Loads and verifies classes and the types of their fields. It runs no initializer, so it cannot deadlock with a node. */
    private static void link(String prefix, List<Class<?>> roots) {
        Set<Class<?>> seen = new HashSet<>(roots);
        Queue<Class<?>> pending = new ArrayDeque<>(roots);
        while (!pending.isEmpty()) {
            try {
                for (Field field : pending.remove().getDeclaredFields()) {
                    if (field.getType().getName().startsWith(prefix) && seen.add(field.getType())) {
                        pending.add(field.getType());
                    }
                }
            } catch (NoClassDefFoundError optionalLibrary) {
                // A node that needs this class reports the error itself.
            }
        }
    }
}
