package dev.vedette.store.state.dataset;

import dev.vedette.keyspace.NotifyClass;
import dev.vedette.store.state.client.PubSub;
import dev.vedette.syntax.ByteText;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Publishes keyspace events that name the changed fields of a hash, on Redis's four subkey channels. */
final class FieldEvents {

    private FieldEvents() {}

    /** Publishes one event on the channels that {@code bits} enables. */
    static void publish(PubSub pubSub, int bits, String event, byte[] keyBytes, int database, List<byte[]> fields) {
        String key = ByteText.of(keyBytes);
        String list = fields.stream().map(FieldEvents::withLength).collect(Collectors.joining(","));
        String suffix = "@" + database + "__:";
        BiConsumer<String, String> out =
                (channel, message) -> pubSub.publish(ByteText.bytes(channel), ByteText.bytes(message));
        if ((bits & NotifyClass.SUBKEYSPACE.bit()) != 0) {
            out.accept("__subkeyspace" + suffix + key, event + "|" + list);
        }
        if ((bits & NotifyClass.SUBKEYEVENT.bit()) != 0) {
            out.accept("__subkeyevent" + suffix + event, withLength(keyBytes) + "|" + list);
        }
        // A line feed separates the key from the field in this channel's name, so the key must not contain one.
        if ((bits & NotifyClass.SUBKEYSPACE_ITEM.bit()) != 0 && !key.contains("\n")) {
            fields.forEach(field -> out.accept("__subkeyspaceitem" + suffix + key + "\n" + ByteText.of(field), event));
        }
        if ((bits & NotifyClass.SUBKEYSPACE_EVENT.bit()) != 0) {
            out.accept("__subkeyspaceevent" + suffix + event + "|" + key, list);
        }
    }

    private static String withLength(byte[] name) {
        return name.length + ":" + ByteText.of(name);
    }
}
