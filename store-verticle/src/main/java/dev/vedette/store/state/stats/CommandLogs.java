package dev.vedette.store.state.stats;

import dev.vedette.store.config.ServerConfig;
import java.util.function.LongSupplier;

/** The three logs of COMMANDLOG. SLOWLOG reads the first. */
public record CommandLogs(CommandLog slow, CommandLog largeRequests, CommandLog largeReplies) {

    public static CommandLogs of(ServerConfig config, LongSupplier bytesMax) {
        return new CommandLogs(
                new CommandLog(config, "slowlog-log-slower-than", "slowlog-max-len", bytesMax),
                new CommandLog(config, "commandlog-request-larger-than", "commandlog-large-request-max-len", bytesMax),
                new CommandLog(config, "commandlog-reply-larger-than", "commandlog-large-reply-max-len", bytesMax));
    }

    public long heapBytes() {
        return slow.heapBytes() + largeRequests.heapBytes() + largeReplies.heapBytes();
    }
}
