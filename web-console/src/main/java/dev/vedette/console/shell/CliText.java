package dev.vedette.console.shell;

import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.ReplyText;
import java.util.List;
import java.util.Locale;

/** Formats a reply with {@link ReplyText}, but shows text replies such as INFO and CLIENT LIST raw, as redis-cli does. */
final class CliText {

    private CliText() {}

    /** Formats the reply to a command, without a trailing newline. */
    static String of(List<String> command, Reply reply) {
        if (isText(command) && reply instanceof Reply.Bulk) {
            return String.valueOf(reply.text()).replace("\r\n", "\n").stripTrailing();
        }
        return ReplyText.of(reply);
    }

    private static boolean isText(List<String> command) {
        String name = command.isEmpty() ? "" : command.get(0).toLowerCase(Locale.ROOT);
        String sub = command.size() < 2 ? "" : command.get(1).toLowerCase(Locale.ROOT);
        return switch (name) {
            case "info", "lolwut" -> true;
            case "client" -> sub.equals("list") || sub.equals("info");
            case "cluster" -> sub.equals("nodes") || sub.equals("info");
            case "memory" -> sub.equals("doctor") || sub.equals("malloc-stats");
            case "latency" -> sub.equals("doctor") || sub.equals("graph");
            case "debug" -> sub.startsWith("htstats") || sub.equals("client-eviction");
            default -> false;
        };
    }
}
