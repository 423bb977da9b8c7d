package dev.vedette.process.log;

import dev.vedette.net.HostNames;
import io.netty.util.internal.logging.InternalLoggerFactory;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Routes library logging to the log of the process's first node. The default logging frameworks of Netty and Vert.x are
 * never loaded. java.util.logging, which Hazelcast uses, is loaded only in a clustered process.
 */
public final class ProcessLog {

    private static volatile System.Logger target = new ServerLog("process");

    private static volatile Consumer<Throwable> failures = thrown -> {};

    private static volatile boolean installed;

    private ProcessLog() {}

    /** Sends library messages to this log. Must be called before any Vert.x or Netty class is initialized. */
    public static void install(System.Logger log) {
        target = log;
        installed = true;
        HostNames.SHARED.logTo(log);
        InternalLoggerFactory.setDefaultFactory(NettyLogger.FACTORY);
        System.setProperty("vertx.logger-delegate-factory-class-name", VertxLogger.Factory.class.getName());
    }

    /** Sets the listener that receives each exception after a library has logged it. */
    public static void onFailure(Consumer<Throwable> listener) {
        failures = listener;
    }

    /** Passes an already logged exception to the listener. Ignores null. */
    public static void failed(@Nullable Throwable thrown) {
        if (thrown != null) {
            failures.accept(thrown);
        }
    }

    /** Returns true if one of Vedette's programs owns this process, and false inside another application. */
    public static boolean isInstalled() {
        return installed;
    }

    static System.Logger target() {
        return target;
    }

    /** Prefixes a message with its logger's simple name, so that an operator can see which library it came from. */
    static String named(String logger, Object message) {
        return logger.substring(logger.lastIndexOf('.') + 1) + ": " + message;
    }
}
