package dev.vedette.system.manual;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A documented shell command and its output, in the notation that {@link ManualCommandsIT} describes. */
record Example(String command, List<String> output) {

    private static final String PROMPT = "$ ";
    private static final String ELLIPSIS = "...";

    static List<Example> parse(List<String> lines) {
        List<Example> examples = new ArrayList<>();
        int next = 0;
        while (next < lines.size()) {
            String first = lines.get(next++);
            if (!first.startsWith(PROMPT)) {
                throw new AssertionError("Expected a command: " + first);
            }
            StringBuilder command = new StringBuilder(first.substring(PROMPT.length()));
            while (next < lines.size() && lines.get(next).startsWith("  ")) {
                command.append('\n').append(lines.get(next++));
            }
            List<String> output = new ArrayList<>();
            while (next < lines.size() && !lines.get(next).startsWith(PROMPT)) {
                output.add(lines.get(next++));
            }
            examples.add(new Example(command.toString(), output));
        }
        return examples;
    }

    /** Returns whether this is the documented output. Carriage returns, as in INFO, are ignored. */
    boolean matches(String actual) {
        String pattern = output.stream().map(Example::linePattern).collect(Collectors.joining());
        return actual.replace("\r", "").matches(pattern);
    }

    private static String linePattern(String line) {
        if (line.equals(ELLIPSIS)) {
            return "(?s:.*\n)";
        }
        return Stream.of(line.split(" +# or: ", -1))
                .map(alternative -> Pattern.quote(alternative).replace(ELLIPSIS, "\\E.*\\Q"))
                .collect(Collectors.joining("|", "(?:", ")\n"));
    }
}
