package dev.vedette.console.shell;

import dev.vedette.console.client.Escapes;
import dev.vedette.console.client.ReplyFields;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the reply to COMMAND DOCS into the shell's completions and syntax help. */
final class CommandHelp {
    private CommandHelp() {}

    /** Returns {@code name}, {@code syntax}, {@code summary} and {@code tokens} for each command and subcommand. */
    static List<JsonObject> of(Reply docs) {
        List<JsonObject> commands = new ArrayList<>();
        for (int i = 0; i + 1 < docs.elements().size(); i += 2) {
            Reply doc = ReplyFields.at(docs, i + 1);
            Reply arguments = ReplyFields.field(doc, "arguments");
            commands.add(JsonObject.of(
                    "name",
                            ReplyFields.bytes(ReplyFields.at(docs, i))
                                    .replace('|', ' ')
                                    .toUpperCase(Locale.ROOT),
                    "syntax", syntax(arguments, " "),
                    "summary", Escapes.line(text(doc, "summary")),
                    "tokens", tokens(arguments).distinct().toList()));
            commands.addAll(of(ReplyFields.field(doc, "subcommands")));
        }
        commands.sort(Comparator.comparing(command -> command.getString("name")));
        return commands;
    }

    private static String syntax(Reply arguments, String separator) {
        return arguments.elements().stream().map(CommandHelp::argument).collect(Collectors.joining(separator));
    }

    private static String argument(Reply argument) {
        List<String> flags = ReplyFields.strings(ReplyFields.field(argument, "flags"));
        boolean optional = flags.contains("optional");
        String token = text(argument, "token");
        String type = text(argument, "type");
        String value = switch (type) {
            case "pure-token" -> "";
            case "block" -> syntax(ReplyFields.field(argument, "arguments"), " ");
            case "oneof" -> syntax(ReplyFields.field(argument, "arguments"), " | ");
            default ->
                text(argument, "display_text").isEmpty() ? text(argument, "name") : text(argument, "display_text");
        };
        if (type.equals("oneof") && (!optional || !token.isEmpty())) {
            value = "<" + value + ">";
        }
        String once = (token + " " + value).strip();
        String all = flags.contains("multiple")
                ? once + " [" + (flags.contains("multiple_token") ? once : value) + " ...]"
                : once;
        return optional ? "[" + all + "]" : all;
    }

    private static Stream<String> tokens(Reply arguments) {
        return arguments.elements().stream()
                .flatMap(argument -> Stream.concat(
                        Stream.of(text(argument, "token")), tokens(ReplyFields.field(argument, "arguments"))))
                .filter(token -> !token.isEmpty());
    }

    private static String text(Reply map, String name) {
        return ReplyFields.bytes(ReplyFields.field(map, name));
    }
}
