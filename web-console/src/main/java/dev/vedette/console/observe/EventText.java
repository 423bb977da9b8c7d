package dev.vedette.console.observe;

import dev.vedette.health.view.NodeId;

/**
 * The parsed text of a sentinel event. The format is {@code <type> <name> <ip> <port>}, then {@code @ <master-name>
 * <master-ip> <master-port>} unless the instance is a master, then any further arguments.
 *
 * @param kind {@code master}, {@code slave} or {@code sentinel}; empty if the text has another format
 * @param instance ID ({@code host:port}) of the event's instance; may be empty
 * @param master the master name; may be empty
 * @param masterAddress ID of the master
 */
record EventText(String kind, String instance, String master, String masterAddress) {

    private static final EventText OTHER = new EventText("", "", "", "");

    static EventText parse(String text) {
        String[] words = text.strip().split("\\s+");
        if (words.length < 4 || !isKind(words[0])) {
            return OTHER;
        }
        String instance = NodeId.of(words[2], words[3]);
        if (words[0].equals("master")) {
            return new EventText("master", instance, words[1], instance);
        }
        if (words.length >= 8 && words[4].equals("@")) {
            return new EventText(words[0], instance, words[5], NodeId.of(words[6], words[7]));
        }
        return new EventText(words[0], instance, "", "");
    }

    private static boolean isKind(String word) {
        return word.equals("master") || word.equals("slave") || word.equals("sentinel");
    }
}
