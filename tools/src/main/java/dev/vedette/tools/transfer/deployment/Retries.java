package dev.vedette.tools.transfer.deployment;

import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.servers.Patience;
import dev.vedette.tools.servers.ServerConnections;
import java.io.PrintWriter;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Paces the attempts at one operation, reports a long wait, and gives up after the timeout. One thread. */
public final class Retries {

    public static final long PAUSE_MILLIS = 100;

    /** The error that stands for the reply to a command that may or may not have been applied. */
    public static final String IN_DOUBT = "INDOUBT";

    private static final Pattern TRANSIENT = Pattern.compile(
            "(" + IN_DOUBT + "|MOVED|ASK|TRYAGAIN|CLUSTERDOWN|LOADING|READONLY|MASTERDOWN|NOREPLICAS|BUSY|UNBLOCKED) ");

    private final Side side;
    private final PrintWriter out;
    private @Nullable Patience patience;

    public Retries(Side side, PrintWriter out) {
        this.side = side;
        this.out = out;
    }

    /** Returns whether the error is one that ends with a failover, a restart or a slot move. */
    public static boolean isTransient(String error) {
        return TRANSIENT.matcher(error).lookingAt();
    }

    static ToolException gaveUp(Side side, String reason) {
        return ToolException.failed("gave up after " + side.access().timeoutSeconds() + " s: " + reason);
    }

    /** Pauses before the next attempt. The timeout starts with the first failure. */
    public void failed(String reason) throws ToolException {
        side.nodes().pause(PAUSE_MILLIS);
        if (patience == null) {
            patience = side.nodes().patience();
        } else if (patience.isExhausted()) {
            throw gaveUp(side, reason);
        } else if (patience.shouldReport()) {
            out.println(ServerConnections.WAITING + reason);
        }
    }

    /** Restarts the timeout. */
    public void progressed() {
        patience = null;
    }
}
