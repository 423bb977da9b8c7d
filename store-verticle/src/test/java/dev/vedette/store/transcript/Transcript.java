package dev.vedette.store.transcript;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.syntax.Words;
import dev.vedette.testkit.ReplyText;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One transcript: its settings and its steps.
 *
 * @param servers the newer servers that behave this way, or empty for Redis 7.0
 * @param remarks the lines that are neither a step nor its expected output, by line number
 */
record Transcript(
        Path file,
        List<String> configuration,
        boolean resp3,
        boolean memoryOnly,
        List<String> servers,
        List<Step> steps,
        SortedMap<Integer, String> remarks) {

    /** {@code -Dvedette.transcripts.record=true} writes the replies into the files instead of comparing them. */
    private static final boolean RECORDING = Boolean.getBoolean("vedette.transcripts.record");

    private static final Path SOURCES = Path.of("src", "test", "resources", "transcripts");

    private static final Pattern COMMAND = Pattern.compile("([~?]?)((?:[a-z][a-z0-9]*)?)> (.*)");
    private static final List<String> NO_REPLY = List.of("(waits)");
    private static final Pattern ARRIVED = Pattern.compile("((?:[a-z][a-z0-9]*)?)<");

    /** An action and its expected output. */
    record Step(
            int line, String text, Kind kind, String client, List<byte[]> words, long millis, List<String> expected) {
        enum Kind {
            COMMAND,
            COMMAND_SORTED,
            COMMAND_ANY,
            ARRIVED,
            TIME,
            CHANGES
        }

        boolean waits() {
            return expected.equals(NO_REPLY);
        }
    }

    /** The server that a transcript runs against. */
    interface Stage {
        /**
         * Sends a command as the named client, and returns the reply if there is one yet.
         *
         * @param waits whether the command is expected to block
         */
        Optional<Reply> command(String client, List<byte[]> words, boolean waits) throws Exception;

        /** Returns the client's next message or deferred reply. With {@code waits}, none is expected. */
        Optional<Reply> arrived(String client, boolean waits) throws Exception;

        /** Advances the clock. */
        void pass(long millis) throws Exception;

        /** Returns the change stream's lines since the last call, or empty if this server does not expose them. */
        Optional<List<String>> changes();
    }

    /** Returns the current module's transcripts of one family, or all of them for the empty string. */
    static Stream<Path> in(String family) throws IOException {
        try (Stream<Path> files = Files.walk(SOURCES.resolve(family))) {
            return files.filter(file -> file.toString().endsWith(".txt")).sorted().toList().stream();
        }
    }

    static Transcript read(Path file) throws IOException {
        List<String> configuration = new ArrayList<>();
        boolean resp3 = false;
        boolean memoryOnly = false;
        List<String> servers = List.of();
        List<Step> steps = new ArrayList<>();
        SortedMap<Integer, String> remarks = new TreeMap<>();
        int number = 0;
        for (String line : Files.readAllLines(file, StandardCharsets.UTF_8)) {
            number++;
            Matcher command = COMMAND.matcher(line);
            Matcher arrived = ARRIVED.matcher(line);
            if (line.isBlank() || line.startsWith("#") || line.startsWith("!")) {
                remarks.put(number, line);
            }
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            if (line.startsWith("!config ")) {
                configuration.add(line.substring(8));
            } else if (line.equals("!resp3")) {
                resp3 = true;
            } else if (line.equals("!memory")) {
                memoryOnly = true;
            } else if (line.startsWith("!servers ")) {
                servers = List.of(line.substring(9).split(" "));
            } else if (command.matches()) {
                Step.Kind kind = switch (command.group(1)) {
                    case "~" -> Step.Kind.COMMAND_SORTED;
                    case "?" -> Step.Kind.COMMAND_ANY;
                    default -> Step.Kind.COMMAND;
                };
                List<byte[]> words = Words.split(command.group(3).getBytes(StandardCharsets.UTF_8));
                if (words == null) {
                    throw new IllegalArgumentException(file + ":" + number + ": unbalanced quotes");
                }
                steps.add(new Step(number, line, kind, command.group(2), words, 0, new ArrayList<>()));
            } else if (arrived.matches()) {
                steps.add(new Step(number, line, Step.Kind.ARRIVED, arrived.group(1), List.of(), 0, new ArrayList<>()));
            } else if (line.startsWith("+") && line.substring(1).chars().allMatch(Character::isDigit)) {
                long millis = Long.parseLong(line.substring(1));
                steps.add(new Step(number, line, Step.Kind.TIME, "", List.of(), millis, new ArrayList<>()));
            } else if (line.startsWith("= ") || line.equals("=")) {
                if (steps.isEmpty() || steps.getLast().kind != Step.Kind.CHANGES) {
                    steps.add(new Step(number, "=", Step.Kind.CHANGES, "", List.of(), 0, new ArrayList<>()));
                }
                if (line.length() > 2) {
                    steps.getLast().expected.add(line.substring(2));
                }
            } else if (steps.isEmpty()) {
                throw new IllegalArgumentException(file + ":" + number + ": what is this?");
            } else {
                steps.getLast().expected.add(line);
            }
        }
        return new Transcript(file, configuration, resp3, memoryOnly, servers, steps, remarks);
    }

    /** Plays the transcript and fails at the first mismatch, or records all replies. */
    void play(Stage stage) throws Exception {
        if (RECORDING) {
            Files.write(file, record(stage));
            return;
        }
        for (Step step : steps) {
            switch (step.kind) {
                case COMMAND, COMMAND_SORTED -> {
                    Optional<Reply> reply = stage.command(step.client, step.words, step.waits());
                    check(step, reply, step.kind == Step.Kind.COMMAND_SORTED);
                }
                case COMMAND_ANY -> stage.command(step.client, step.words, false);
                case ARRIVED -> check(step, stage.arrived(step.client, step.waits()), false);
                case TIME -> stage.pass(step.millis);
                case CHANGES -> {
                    Optional<List<String>> changes = stage.changes();
                    if (changes.isPresent()) {
                        assertEquals(
                                String.join("\n", step.expected), String.join("\n", changes.get()), () -> place(step));
                    }
                }
            }
        }
    }

    /** Returns the file's lines, with the actual replies as the expected ones. */
    private List<String> record(Stage stage) throws Exception {
        List<String> lines = new ArrayList<>();
        SortedMap<Integer, String> left = new TreeMap<>(remarks);
        for (Step step : steps) {
            SortedMap<Integer, String> before = left.headMap(step.line);
            lines.addAll(before.values());
            before.clear();
            if (step.kind != Step.Kind.CHANGES) {
                lines.add(step.text);
            }
            switch (step.kind) {
                case COMMAND, COMMAND_SORTED ->
                    lines.addAll(lines(
                            stage.command(step.client, step.words, step.waits()),
                            step.kind == Step.Kind.COMMAND_SORTED));
                case COMMAND_ANY -> stage.command(step.client, step.words, false);
                case ARRIVED -> lines.addAll(lines(stage.arrived(step.client, step.waits()), false));
                case TIME -> stage.pass(step.millis);
                case CHANGES -> {
                    List<String> changes = stage.changes().orElse(step.expected);
                    changes.forEach(change -> lines.add("= " + change));
                    if (changes.isEmpty()) {
                        lines.add("=");
                    }
                }
            }
        }
        lines.addAll(left.values());
        return lines;
    }

    private static List<String> lines(Optional<Reply> reply, boolean sorted) {
        return reply.map(present -> ReplyText.lines(present, sorted)).orElse(NO_REPLY);
    }

    private void check(Step step, Optional<Reply> reply, boolean sorted) {
        assertEquals(String.join("\n", step.expected), String.join("\n", lines(reply, sorted)), () -> place(step));
    }

    private String place(Step step) {
        return file.getFileName() + ":" + step.line;
    }

    /** Returns the command family's directory and the file name. */
    static String name(Path file) {
        return file.subpath(file.getNameCount() - 2, file.getNameCount()).toString();
    }

    @Override
    public String toString() {
        return name(file);
    }
}
