package dev.vedette.client.topology;

import dev.vedette.client.Endpoint;
import dev.vedette.net.HostPort;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The master according to one source.
 *
 * @param <T> the caller's name for a server
 * @param epoch the configuration epoch, or -1 if it is unknown
 */
public record MasterClaim<T>(T master, long epoch) {

    /** Returns the commands for {@link #parse}, then those with more subcommands. In a failover, MASTER shows the new epoch with the old address. */
    public static List<List<String>> queries(String name, String... more) {
        return Stream.concat(Stream.of("MASTER", "GET-MASTER-ADDR-BY-NAME"), Stream.of(more))
                .map(subcommand -> List.of("SENTINEL", subcommand, name))
                .toList();
    }

    /** Parses the replies to {@link #queries}. The first may be an error, because an ACL user may lack that command. */
    public static MasterClaim<Endpoint> parse(List<Reply> replies) throws IOException {
        Reply reply = replies.get(1);
        return new MasterClaim<>(
                address(reply)
                        .orElseThrow(() -> new IOException(
                                reply.isError() ? reply.text() : "no master of that name is monitored")),
                SentinelEntry.of(replies.getFirst()).number("config-epoch"));
    }

    /** Parses the reply to SENTINEL GET-MASTER-ADDR-BY-NAME. */
    public static Optional<Endpoint> address(Reply reply) {
        return Optional.of(reply.elements())
                .filter(parts -> parts.size() == 2)
                .map(parts -> HostPort.parseOrNull(
                        parts.get(0).text() + ":" + parts.get(1).text()))
                .map(Endpoint.Tcp::new);
    }

    /**
     * Chooses the claim with the highest epoch, because any number of sources may be outdated. A tie goes to the master in use, then
     * to the most frequent claim, then to the first.
     */
    public static <T> Optional<MasterClaim<T>> choose(List<MasterClaim<T>> claims, @Nullable T inUse) {
        return claims.stream()
                .max(Comparator.<MasterClaim<T>>comparingLong(MasterClaim::epoch)
                        .thenComparing(claim -> claim.master.equals(inUse))
                        .thenComparingInt(claim -> Collections.frequency(claims, claim))
                        .thenComparingInt(claim -> -claims.indexOf(claim)));
    }
}
