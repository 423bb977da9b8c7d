package dev.vedette.machine;

import dev.vedette.file.Resources;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Opens class path jars eagerly. The JVM opens them lazily, which has two risks: a jar that fails to open for lack of
 * file descriptors is skipped permanently, and a jar replaced by an upgrade has the wrong version. The cost is some
 * memory per open jar.
 */
public final class Jars {

    /** An upper bound on the number of jars in a distribution. */
    public static final int COUNT_MAX = 64;

    private static final AtomicBoolean ALL_ASKED_FOR = new AtomicBoolean();

    private Jars() {}

    /** Opens all jars by searching for a resource that does not exist. Too slow for an event loop. */
    public static void openAll() {
        openUpTo("dev/vedette/none");
    }

    /** Runs {@link #openAll} on a background thread. Only the first call has an effect. */
    public static void openAllSoon() {
        if (ALL_ASKED_FOR.compareAndSet(false, true)) {
            Thread.ofPlatform().daemon().name("vedette-jars").start(Jars::openAll);
        }
    }

    /** Opens the jars up to and including the Vert.x jar, which covers the store and replication. */
    public static void openOwn() {
        openUpTo("META-INF/vertx/vertx-version.txt");
    }

    private static void openUpTo(String resource) {
        try {
            Resources.open(Jars.class, "/" + resource).close();
        } catch (IOException inNone) {
            // Expected: the failed search has opened every jar.
        }
    }
}
