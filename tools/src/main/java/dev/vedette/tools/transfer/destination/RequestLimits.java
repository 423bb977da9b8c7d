package dev.vedette.tools.transfer.destination;

import dev.vedette.client.BlockingConnection;
import dev.vedette.client.Endpoint;
import dev.vedette.info.InfoFields;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.host.ServerEngine;
import dev.vedette.tools.servers.ServerConnections;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The limits that one server puts on the size of a request. */
public record RequestLimits(Map<String, String> settings, InfoFields info) {

    /** The default of proto-max-bulk-len. */
    public static final long DEFAULT_BYTES = 512L << 20;

    /** The lowest limit that can be configured. */
    static final long BYTES_MIN = 1 << 20;

    /** Bounds the tool's memory, and the time for which one RESTORE blocks the target. */
    private static final long PAYLOAD_BYTES_MAX = 32 << 20;

    private static final long COMMAND_OVERHEAD_BYTES = 64 * 1024;

    /** A payload of this fraction of a server's memory still fits when the data is nearly complete. */
    private static final int PAYLOAD_SHARE = 16;

    static RequestLimits of(BlockingConnection server) throws IOException {
        Map<String, String> settings = new HashMap<>();
        for (String directive : List.of("proto-max-bulk-len", "client-query-buffer-limit", "maxmemory-clients")) {
            settings.putAll(server.call("CONFIG", "GET", directive).fields());
        }
        return new RequestLimits(
                settings,
                InfoFields.parse(String.valueOf(server.call("INFO", "memory").text())));
    }

    public static RequestLimits of(ServerConnections nodes, Endpoint node) throws ToolException {
        try (BlockingConnection server = nodes.open(node)) {
            return of(server);
        } catch (IOException failure) {
            throw ToolException.failed(node + ": " + failure.getMessage());
        }
    }

    boolean areHidden() {
        return !settings.containsKey("proto-max-bulk-len");
    }

    /** Returns the size above which a value is divided if possible. */
    long payloadBytesMax() {
        long ofMemory = Math.clamp(freeBytes(0, 0) / PAYLOAD_SHARE, BYTES_MIN, PAYLOAD_BYTES_MAX);
        long ofRequest = Math.min(limit("client-query-buffer-limit"), limit("maxmemory-clients") / 2);
        long configured = areHidden() ? BYTES_MIN : Math.min(limit("proto-max-bulk-len"), ofRequest);
        return Math.min(ofMemory, configured - COMMAND_OVERHEAD_BYTES);
    }

    /** Returns the memory that a Vedette process has left beside this much data, of which a part is in large values. */
    public long freeBytes(long dataBytes, long largeBytes) {
        return ServerEngine.get().freeBytes(info, dataBytes, largeBytes);
    }

    /** Names the limit that a request exceeds, given its longest argument and the {@link #freeBytes}, or returns null. */
    public @Nullable String exceededBy(long argumentBytes, long requestBytes, long freeBytes) {
        if (argumentBytes > limit("proto-max-bulk-len")) {
            return "proto-max-bulk-len " + limit("proto-max-bulk-len");
        }
        for (String directive : List.of("client-query-buffer-limit", "maxmemory-clients")) {
            if (requestBytes + COMMAND_OVERHEAD_BYTES > limit(directive)) {
                return directive + " " + limit(directive);
            }
        }
        // The request and its copy in the replication stream are held beside the value.
        return requestBytes > Math.max(BYTES_MIN, freeBytes / 2)
                ? "too little memory (jvm_heap_max, process_memory_limit)"
                : null;
    }

    private long limit(String directive) {
        String text = settings.getOrDefault(directive, "0");
        long number = InfoFields.whole(text.replace("%", ""), 0);
        long bytes = text.endsWith("%") ? info.number("maxmemory", 0) / 100 * number : number;
        return bytes == 0 ? Long.MAX_VALUE : bytes;
    }
}
