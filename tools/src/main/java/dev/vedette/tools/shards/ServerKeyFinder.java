package dev.vedette.tools.shards;

import dev.vedette.client.BlockingConnection;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds keys with a server's command table, so that the tool needs none of its own. One thread. */
final class ServerKeyFinder implements StreamRouter.KeyFinder {

    private final BlockingConnection server;
    /** For each command seen, whether its first argument is its only key. */
    private final Map<String, Boolean> singleKey = new HashMap<>();

    ServerKeyFinder(BlockingConnection server) {
        this.server = server;
    }

    @Override
    public List<byte[]> keysOf(byte[][] command) throws ToolException {
        try {
            if (command.length > 1 && hasSingleKey(ByteText.of(command[0]))) {
                return List.of(command[1]);
            }
            Reply keys = server.call(
                    Stream.concat(Stream.of(ByteText.bytes("COMMAND"), ByteText.bytes("GETKEYS")), Stream.of(command))
                            .toArray(byte[][]::new));
            return keys.elements().stream()
                    .flatMap(key -> key instanceof Reply.Bulk(byte[] bytes) ? Stream.of(bytes) : Stream.empty())
                    .toList();
        } catch (IOException failure) {
            throw ToolException.failed(server.address() + ": " + failure.getMessage());
        }
    }

    private boolean hasSingleKey(String name) throws IOException {
        Boolean known = singleKey.get(name);
        if (known == null) {
            // Name, arity, flags, first key, last key and more.
            List<Reply> info = server.call("COMMAND", "INFO", name).elements().stream()
                    .flatMap(entry -> entry.elements().stream())
                    .toList();
            known = info.size() > 4
                    && "1".equals(info.get(3).text())
                    && "1".equals(info.get(4).text())
                    && info.get(2).elements().stream().noneMatch(flag -> "movablekeys".equals(flag.text()));
            singleKey.put(name, known);
        }
        return known;
    }
}
