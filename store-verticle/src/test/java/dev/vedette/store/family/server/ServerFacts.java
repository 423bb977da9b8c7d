package dev.vedette.store.family.server;

import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.command.Command;
import dev.vedette.testkit.Checkout;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A server's command declarations and INFO field names, without any of its texts.
 *
 * @param commands for each command and subcommand, the values of {@link #FACTS}
 */
public record ServerFacts(Map<String, List<String>> commands, Set<String> infoFields) {

    /** Elements 1 to 8 of COMMAND INFO, then the option tokens of COMMAND DOCS. */
    public static final List<String> FACTS =
            List.of("arity", "flags", "first key", "last key", "step", "categories", "tips", "key specs", "options");

    public static final int OPTIONS = 8;

    private static final int SUBCOMMANDS = 9;
    private static final String INFO_LINE = "# INFO";

    /** A RESP2 connection. */
    interface Server {
        Reply call(String... words) throws Exception;
    }

    public static ServerFacts ours() throws Exception {
        MemoryClient client = new MemoryServer().client();
        return query(words -> Objects.requireNonNull(client.command(words)));
    }

    static ServerFacts query(Server server) throws Exception {
        Set<String> fields = Objects.requireNonNull(
                        server.call("INFO", "everything").text())
                .lines()
                .filter(line -> line.contains(":") && !line.matches("(cmdstat|errorstat|latency_percentiles)_.*"))
                .map(line -> line.substring(0, line.indexOf(':')))
                .collect(Collectors.toCollection(TreeSet::new));
        Map<String, List<String>> commands = new TreeMap<>();
        for (Reply info : server.call("COMMAND").elements()) {
            add(server, info.elements(), commands);
        }
        return new ServerFacts(commands, fields);
    }

    private static void add(Server server, List<Reply> info, Map<String, List<String>> commands) throws Exception {
        String name = show(info.getFirst());
        List<String> facts = new ArrayList<>(
                info.subList(1, SUBCOMMANDS).stream().map(ServerFacts::show).toList());
        Set<String> options = new TreeSet<>();
        addOptions(server.call("COMMAND", "DOCS", name), options);
        facts.add(String.join(" ", options));
        commands.put(name.toLowerCase(Locale.ROOT), facts);
        for (Reply subcommand : info.get(SUBCOMMANDS).elements()) {
            add(server, subcommand.elements(), commands);
        }
    }

    private static void addOptions(Reply docs, Set<String> options) {
        if (docs instanceof Reply.Array(List<Reply> values)) {
            for (int i = 0; i < values.size(); i++) {
                String key = i % 2 == 1 && values.get(i - 1) instanceof Reply.Bulk name ? name.text() : "";
                if ("token".equals(key)) {
                    options.add(show(values.get(i)).toUpperCase(Locale.ROOT));
                } else if (!"subcommands".equals(key)) {
                    addOptions(values.get(i), options);
                }
            }
        }
    }

    /** Formats a reply, leaving out the notes of key specifications. */
    static String show(Reply reply) {
        if (reply instanceof Reply.Array(List<Reply> values)) {
            List<String> shown = new ArrayList<>();
            for (int i = 0; i < values.size(); i++) {
                if (values.get(i) instanceof Reply.Bulk name && "notes".equals(name.text())) {
                    i++;
                } else {
                    shown.add(show(values.get(i)));
                }
            }
            return shown.toString();
        }
        return reply instanceof Reply.Int(long value) ? Long.toString(value) : String.valueOf(reply.text());
    }

    public Set<String> options(String command) {
        String options = Objects.requireNonNull(commands.get(command)).get(OPTIONS);
        return options.isEmpty() ? Set.of() : Set.of(options.split(" ", -1));
    }

    /** Returns whether the command is newer than Redis 7.0. */
    public static boolean isNewer(Command command) {
        return command.since().compareTo("7.2.0") >= 0;
    }

    // ------------------------------------------------------------------ recordings

    static Path recording(String server) {
        return Checkout.file("store-verticle/src/test/resources/peers/" + server + "-commands.tsv");
    }

    /** Returns the recordings of Redis 8.8 and Valkey 9.1. */
    public static List<ServerFacts> newer() throws IOException {
        return List.of(read(recording("redis-8.8")), read(recording("valkey-9.1")));
    }

    static ServerFacts read(Path file) throws IOException {
        Map<String, List<String>> commands = new TreeMap<>();
        for (String line : Files.readAllLines(file)) {
            List<String> cells = Arrays.asList(line.split("\t", -1));
            commands.put(cells.getFirst(), cells.subList(1, cells.size()));
        }
        return new ServerFacts(commands, new TreeSet<>(Objects.requireNonNull(commands.remove(INFO_LINE))));
    }

    void write(Path file) throws IOException {
        List<String> lines = new ArrayList<>(List.of(INFO_LINE + "\t" + String.join("\t", infoFields)));
        commands.forEach((name, facts) -> lines.add(name + "\t" + String.join("\t", facts)));
        Files.write(file, lines);
    }

    /** Returns whether one of the servers declares the command with this value for the fact. */
    public static boolean declares(List<ServerFacts> servers, String command, int fact, String value) {
        return servers.stream()
                .map(server -> server.commands.get(command))
                .anyMatch(facts -> facts != null && facts.get(fact).equals(value));
    }
}
