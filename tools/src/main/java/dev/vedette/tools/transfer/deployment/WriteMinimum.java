package dev.vedette.tools.transfer.deployment;

import dev.vedette.client.Endpoint;
import dev.vedette.info.InfoFields;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.servers.ServerConnections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A server's {@code min-replicas-to-write} and {@code min-replicas-max-lag}. A fence is a minimum that no master can meet. Its value
 * encodes the previous settings, so that a later run can still print the commands that restore them.
 */
public record WriteMinimum(long replicas, long maxLagSeconds) {

    public static final String REPLICAS = "min-replicas-to-write";
    private static final String MAX_LAG = "min-replicas-max-lag";

    /** Added to the previous minimum; twice if the maximum lag was 0, which disables the minimum. */
    private static final long FENCE = 1_000_000;

    private static final long DEFAULT_LAG_SECONDS = 10;

    /** Returns null if the server does not reveal its settings. */
    public static @Nullable WriteMinimum of(ServerConnections nodes, Endpoint server) throws ToolException {
        long replicas = InfoFields.whole(nodes.setting(server, REPLICAS), -1);
        long lag = InfoFields.whole(nodes.setting(server, MAX_LAG), -1);
        return replicas < 0 || lag < 0 ? null : new WriteMinimum(replicas, lag);
    }

    public boolean isFence() {
        return replicas >= FENCE && maxLagSeconds > 0;
    }

    public WriteMinimum fenced() {
        if (isFence()) {
            return this;
        }
        return maxLagSeconds > 0
                ? new WriteMinimum(FENCE + replicas, maxLagSeconds)
                : new WriteMinimum(2 * FENCE + replicas % FENCE, DEFAULT_LAG_SECONDS);
    }

    public WriteMinimum unfenced() {
        return switch ((int) (replicas / FENCE)) {
            case 0, 1 -> new WriteMinimum(replicas % FENCE, maxLagSeconds);
            case 2 -> new WriteMinimum(replicas % FENCE, 0);
            default -> new WriteMinimum(0, maxLagSeconds);
        };
    }

    /** Returns the commands that change these settings to the others. Before Redis 7.0, CONFIG SET takes one directive. */
    public List<String[]> changeTo(WriteMinimum other) {
        String[] minimum = {"CONFIG", "SET", REPLICAS, Long.toString(other.replicas)};
        String[] lag = {"CONFIG", "SET", MAX_LAG, Long.toString(other.maxLagSeconds)};
        return maxLagSeconds == other.maxLagSeconds ? List.<String[]>of(minimum) : List.of(minimum, lag);
    }
}
