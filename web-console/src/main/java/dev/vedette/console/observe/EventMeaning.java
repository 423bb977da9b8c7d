package dev.vedette.console.observe;

import dev.vedette.health.view.NodeId;
import dev.vedette.messages.Message;

/** Explains sentinel events in one sentence each. The catalog has a message {@code sentinel.TYPE} for each known event. */
final class EventMeaning {
    private static final int RUN_ID_CHARS_SHOWN = 8;

    private EventMeaning() {}

    /**
     * Returns the explanation, or an empty message for an unknown event.
     *
     * @param type the event name with its sign, such as {@code +sdown}
     * @param text the rest of the log line
     */
    static Message of(String type, String text) {
        String code = "sentinel." + type;
        String[] words = text.strip().split("\\s+");
        if (type.equals("+switch-master")) {
            return words.length < 5
                    ? Message.NONE
                    : Message.of(
                            code,
                            "name",
                            words[0],
                            "old",
                            NodeId.of(words[1], words[2]),
                            "new",
                            NodeId.of(words[3], words[4]));
        }
        if (!Message.exists(code)) {
            return Message.NONE;
        }
        EventText about = EventText.parse(text);
        int remark = text.indexOf('#');
        return Message.of(
                code,
                "instance",
                Message.of(
                        about.kind().isEmpty() ? "instance.other" : "instance." + about.kind(),
                        "node",
                        about.instance()),
                "first",
                words[0].length() > RUN_ID_CHARS_SHOWN ? words[0].substring(0, RUN_ID_CHARS_SHOWN) + "…" : words[0],
                "remark",
                remark < 0 ? "" : ": " + text.substring(remark + 1).strip());
    }
}
