package dev.vedette.system.commands;

import dev.vedette.commands.CommandSyntax;
import dev.vedette.commands.CommandSyntax.Argument;
import dev.vedette.store.command.Command;
import dev.vedette.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Prints a command's syntax in the notation of Redis's manual. */
final class Usage {

    private static final Pattern SYNTAX_BLOCK = Pattern.compile("(?s)```text\n(FT\\..*?)\n```");

    /** The commands whose declarations omit or abbreviate their arguments. */
    private final Map<String, String> spelledOut = new HashMap<>(Map.of(
            "DEBUG", "DEBUG subcommand [argument ...]",
            "REPLCONF", "REPLCONF [option value ...]"));

    Usage() throws IOException {
        SYNTAX_BLOCK
                .matcher(Files.readString(Checkout.file("docs/reference/search.md")))
                .results()
                .flatMap(block -> block.group(1).replaceAll("\n +", " ").lines())
                .forEach(line -> spelledOut.put(line.substring(0, line.indexOf(' ')), line));
    }

    static String name(Command command) {
        return command.fullName().replace('|', ' ').toUpperCase(Locale.ROOT);
    }

    String of(Command command) {
        String arguments =
                command.handler() == null ? "subcommand [argument ...]" : join(CommandSyntax.of(command).arguments);
        return spelledOut.getOrDefault(name(command), (name(command) + " " + arguments).strip());
    }

    private static String join(List<Argument> arguments) {
        return arguments.stream()
                .map(argument -> format(argument, argument.flags().contains("optional")))
                .collect(Collectors.joining(" "));
    }

    private static String format(Argument argument, boolean optional) {
        boolean multiple = argument.flags().contains("multiple");
        String token = argument.token() == null ? "" : argument.token() + " ";
        String value = switch (argument.type()) {
            case "pure-token" -> token.isBlank() ? "\"\"" : "";
            case "block" -> join(argument.arguments());
            case "oneof" -> {
                String choices = argument.arguments().stream()
                        .map(choice -> format(choice, false))
                        .collect(Collectors.joining(" | "));
                yield optional && !multiple && token.isEmpty() ? choices : "<" + choices + ">";
            }
            default -> argument.name().toLowerCase(Locale.ROOT);
        };
        String text = (token + value).strip();
        if (multiple && argument.type().equals("oneof")) {
            text += " ...";
        } else if (multiple) {
            text += " [" + (argument.flags().contains("multiple_token") ? text : value) + " ...]";
        }
        return optional ? "[" + text + "]" : text;
    }
}
