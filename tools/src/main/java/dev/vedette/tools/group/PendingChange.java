package dev.vedette.tools.group;

import dev.vedette.client.BlockingConnection;
import dev.vedette.client.Endpoint;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.Connector;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A change that a sharded group has recorded, and is still carrying out. The group needs no tool for that, so this only watches. */
record PendingChange(String revision, String subject, List<Endpoint> nodes) {
    private static final String DONE = "DONE ";
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration REPORT = Duration.ofSeconds(1);
    /** Long enough for all hosts to restart. */
    private static final Duration UNREACHABLE_MAX = Duration.ofMinutes(2);

    /** Returns null unless the reply is {@code PENDING revision subject hosts}. */
    static @Nullable PendingChange of(Reply reply, Endpoint asked) {
        String[] words = reply instanceof Reply.Array
                ? new String[0]
                : String.valueOf(reply.text()).split(" ", -1);
        if (words.length != 4 || !words[0].equals("PENDING")) {
            return null;
        }
        Stream<Endpoint> hosts = Stream.of(words[3].split(",", -1)).map(host -> Endpoint.of(host, asked.port()));
        return new PendingChange(
                words[1],
                words[2],
                Stream.concat(Stream.of(asked), hosts).distinct().toList());
    }

    static boolean isSharded(BlockingConnection node) {
        try {
            return String.valueOf(node.call(ByteText.bytes(List.of("INFO", "sentinel")))
                            .text())
                    .contains("node_shards:");
        } catch (IOException lost) {
            return false; // the request itself reports that
        }
    }

    /** Prints the progress, and returns the outcome. It asks the hosts in turn, because one may be cut off from the others. */
    String await(Connector connector, PrintWriter progress) throws ToolException {
        byte[][] command = ByteText.bytes(List.of("SENTINEL", "NODE", "PROGRESS", revision, subject));
        long repliedNanos = System.nanoTime();
        long reportedNanos = repliedNanos - REPORT.toNanos();
        Set<String> reported = new HashSet<>();
        for (int turn = 0; System.nanoTime() - repliedNanos < UNREACHABLE_MAX.toNanos(); turn++) {
            String text = query(connector, nodes.get(turn % nodes.size()), command);
            if (text != null && text.startsWith(DONE)) {
                return text.substring(DONE.length());
            }
            repliedNanos = text == null ? repliedNanos : System.nanoTime();
            if (text != null && repliedNanos - reportedNanos >= REPORT.toNanos() && reported.add(text)) {
                if (reported.size() == 1) {
                    progress.println(
                            "The group has recorded the change, and finishes it even if you interrupt this command.");
                }
                reportedNanos = repliedNanos;
                progress.println(text);
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
        throw ToolException.failed("No node replies. The change continues when they return; see 'vedette group show'");
    }

    /** Returns null if the node cannot tell now. */
    private static @Nullable String query(Connector connector, Endpoint node, byte[][] command) throws ToolException {
        Reply reply;
        try (BlockingConnection connection = connector.openSentinel(List.of(node))) {
            reply = connection.call(command);
        } catch (IOException | ToolException unreachable) {
            return null;
        }
        if (reply instanceof Reply.Error(String error) && error.startsWith("ERR ")) {
            throw ToolException.failed(error.substring("ERR ".length()));
        }
        return reply.isError() ? null : reply.text();
    }
}
