package dev.vedette.console.operate;

import dev.vedette.console.client.ReplyFields;
import dev.vedette.info.InfoFields;
import dev.vedette.messages.Message;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The reply to RECOVER-SHARD DRYRUN.
 *
 * @param promoted the address of the copy that the command would promote; may be empty
 * @param reason why that copy wins, in English
 * @param refusal the error that the command would return; empty if it would run
 * @param candidates the copies, best first, and then the unavailable servers
 */
public record RecoveryPreview(String promoted, String reason, String refusal, List<JsonObject> candidates) {

    /** Parses the reply. An error becomes the refusal. */
    public static RecoveryPreview of(Reply reply) {
        if (reply instanceof Reply.Error(String error)) {
            return new RecoveryPreview("", "", error, List.of());
        }
        InfoFields fields = InfoFields.parse(ReplyFields.bytes(reply));
        String promoted = fields.text("promote");
        Stream<JsonObject> copies = IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> fields.text("copy" + i))
                .takeWhile(line -> !line.isEmpty())
                .map(InfoFields::parts)
                .map(copy -> JsonObject.of("address", copy.get("address"), "available", true)
                        .put("promoted", promoted.equals(copy.get("address")))
                        .put("inSync", copy.get("in_sync"))
                        .put("epoch", ReplyFields.number(copy.get("epoch")))
                        .put("rankedOffset", ReplyFields.number(copy.get("ranked_offset")))
                        .put("keys", ReplyFields.number(copy.get("keys"))));
        Stream<JsonObject> unavailable = Stream.of(fields.text("unavailable").split(" "))
                .filter(address -> !address.isEmpty())
                .map(address -> JsonObject.of("address", address, "available", false));
        return new RecoveryPreview(
                promoted,
                fields.text("reason"),
                fields.text("refusal"),
                Stream.concat(copies, unavailable).toList());
    }

    /** Returns the dry run of a RECOVER-SHARD command. */
    public static List<String> dryRunOf(List<String> command) {
        return Stream.concat(command.stream(), Stream.of("DRYRUN")).toList();
    }

    /** Describes the outcome without offsets, so that the text changes only if the outcome does. */
    public Message outcome() {
        return refusal.isEmpty()
                ? Message.of("recovery.promotes", "node", promoted)
                : Message.of("recovery.refused", "reason", refusal);
    }
}
