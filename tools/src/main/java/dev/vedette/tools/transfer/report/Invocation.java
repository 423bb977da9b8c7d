package dev.vedette.tools.transfer.report;

import dev.vedette.tools.command.ShellWords;
import dev.vedette.tools.command.Tool;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * The running command, quoted for a shell, with absolute paths and without passwords.
 *
 * @param options the text of each given option with its value, by the option's longest name
 */
public record Invocation(String name, List<String> parameters, Map<String, String> options) {

    public static Invocation of(Tool command) {
        CommandLine.ParseResult parsed = command.arguments();
        Map<String, String> options = new LinkedHashMap<>();
        parsed.matchedOptions().forEach(option -> options.put(option.longestName(), text(option)));
        List<String> parameters = parsed.matchedPositionals().stream()
                .filter(parameter -> !"".equals(parameter.getValue())) // an omitted seed
                .map(Invocation::value)
                .toList();
        return new Invocation(command.commandName(), parameters, options);
    }

    private static String text(CommandLine.Model.OptionSpec option) {
        String name = option.longestName();
        if (option.getValue() instanceof Boolean enabled) {
            return enabled ? name : "";
        }
        return switch (name) {
            case "--password" -> "";
            case "--sentinel-password" -> name + " \"${SENTINEL_PASSWORD:?}\"";
            // A pattern may contain commas, so the values cannot be joined.
            case "--exclude" ->
                option.originalStringValues().stream()
                        .map(pattern -> name + "=" + ShellWords.quote(pattern))
                        .distinct()
                        .collect(Collectors.joining(" "));
            default -> name + " " + value(option);
        };
    }

    private static String value(CommandLine.Model.ArgSpec argument) {
        List<String> typed = argument.originalStringValues();
        // A command may have replaced its source with a temporary file, and a source may be a URL.
        return argument.getValue() instanceof Path && !typed.getLast().contains("://")
                ? ShellWords.quote(Path.of(typed.getLast()))
                : ShellWords.quote(String.join(",", typed));
    }

    public boolean has(String option) {
        return options.containsKey(option);
    }

    public Invocation with(String flag) {
        Map<String, String> changed = new LinkedHashMap<>(options);
        changed.put(flag, flag);
        return new Invocation(name, parameters, changed);
    }

    public Invocation without(String option) {
        Map<String, String> changed = new LinkedHashMap<>(options);
        changed.remove(option);
        return new Invocation(name, parameters, changed);
    }

    public Invocation withParameter(Path path) {
        return new Invocation(name, List.of(ShellWords.quote(path)), options);
    }

    /** Returns the text of those of these options that were given. */
    public String select(String... names) {
        return Stream.of(names).filter(this::has).map(options::get).collect(Collectors.joining(" "));
    }

    @Override
    public String toString() {
        return Stream.concat(parameters.stream(), options.values().stream())
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(" ", ShellWords.program(name), ""));
    }
}
