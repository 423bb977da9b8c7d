package dev.vedette.wire.bus;

import dev.vedette.syntax.ByteText;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * The console's request to run a command on a node, sent to {@link NodeAddresses#command()}. The response is the raw
 * RESP reply as a {@link io.vertx.core.buffer.Buffer}.
 *
 * @param arguments the command name and arguments, with one byte per char ({@link ByteText})
 * @param user the ACL user name; empty for the default user
 * @param password the user's password; empty if no password is needed
 */
public record NodeCommand(List<String> arguments, String user, String password) {

    public NodeCommand {
        arguments = List.copyOf(arguments);
    }

    static final JsonCodec<NodeCommand> CODEC = new JsonCodec<>(
            "vedette.NodeCommand",
            c -> new JsonObject()
                    .put("bytes", new JsonArray(c.arguments))
                    .put("user", c.user)
                    .put("password", c.password),
            j -> new NodeCommand(
                    j.getJsonArray("bytes", new JsonArray()).stream()
                            .map(String::valueOf)
                            .toList(),
                    j.getString("user", ""),
                    j.getString("password", "")));
}
