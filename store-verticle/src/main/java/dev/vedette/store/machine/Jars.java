package dev.vedette.store.machine;

import dev.vedette.wire.file.Resources;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The jars of the class path, which the JVM opens when it first needs them. One that cannot be opened then, for want of a
 * descriptor, is left out for good, and one that was replaced meanwhile is of another version. Each that is open takes memory.
 */
public final class Jars {

    /** More than a distribution has. */
    public static final int COUNT_MAX = 64;

    private static final AtomicBoolean ALL_ASKED_FOR = new AtomicBoolean();

    private Jars() {}

    /** Opens all of them, by a search in vain: some 50 ms. */
    public static void openAll() {
        openUpTo("dev/vedette/none");
    }

    /** {@link #openAll} on another thread, the first time only. */
    public static void openAllSoon() {
        if (ALL_ASKED_FOR.compareAndSet(false, true)) {
            Thread.ofPlatform().daemon().name("vedette-jars").start(Jars::openAll);
        }
    }

    /** Opens those that the store and replication are in, which precede that of Vert.x, and that one. */
    public static void openOwn() {
        openUpTo("META-INF/vertx/vertx-version.txt");
    }

    private static void openUpTo(String resource) {
        try {
            Resources.open(Jars.class, "/" + resource).close();
        } catch (IOException inNone) {
            // Then all have been searched.
        }
    }
}
