package dev.vedette.store.sharding.migration;

import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.CommandSyntax;
import dev.vedette.commands.CommandSyntax.Argument;
import dev.vedette.store.MemoryClient;
import dev.vedette.store.MemoryServer;
import dev.vedette.store.command.Command;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Generates write commands from their declared syntax, so a new command or option is covered without further work. An
 * argument whose name has no values here fails the test. Few distinct keys and values, boundary numbers and random
 * invalid arguments make commands fail early, fail halfway or change nothing.
 */
public class WriteGenerator {

    private static final List<String> TYPES =
            List.of("string", "bitmap", "hyperloglog", "list", "set", "sorted-set", "geo", "hash", "stream");
    private static final List<String> FILLING =
            List.of("xadd", "xadd", "xgroup|create", "xreadgroup", "hset", "rpush", "sadd", "zadd", "geoadd", "pfadd");

    public static final String EXTREMES = "9223372036854775807 -9223372036854775808";

    /** The values for each argument name. A name may be qualified by a command or by its group. */
    private static final List<String> VALUES = List.of(
            "value element pivot ifeq-value ifne-value = a b 1 7 -3 1.5 9223372036854775806 " + "long".repeat(20),
            "field member = a b c d 1 2 3 4 " + "long".repeat(20),
            "count exactly index start stop offset min max frequency = 0 0 1 1 2 3 5 -1 -1 -2",
            "increment decrement integer float lowerbound upperbound = 0 1 1 -1 5 200 0.1 1e308 inf -inf " + EXTREMES,
            "score weight zremrangebyscore:min zremrangebyscore:max = 0 -0 1 1 2 -1 0.1 1e308 inf -inf",
            "zremrangebylex:min zremrangebylex:max = - + [a (b [c",
            "bitmap:value = 0 1 1 2 300",
            "bitmap:offset = 0 1 7 130 140 800 #3",
            "setrange:offset = 0 1 4 16 17 19 22 100",
            "maxcount maxsize = 1 2 3 100",
            "encoding = u1 u4 i8 i64",
            "seconds = 0 -1 1 1 1000 1000",
            "milliseconds ttl ms = 0 0 -1 1 20 200 1000000",
            "timeout xreadgroup:milliseconds = 1",
            "db destination-db index1 index2 = 0 1 1",
            "longitude latitude = 13 13.1 13.2 13.3 13.4 13.5 13.6 181",
            "radius width height = 0 20 90000",
            "pattern = # nosort {t}string* {t}hash*->a",
            "ifdeq-digest ifdne-digest = e6c632b61e964e1f 0000000000000000",
            "group groupname = g g g h",
            "consumer consumername pid iid username password host = a b c",
            "min-idle-time = 0 0 5",
            "entries_read entries_added = -1 0 1 5 100",
            "idmp-duration idmp-maxsize port = 1 2 100",
            "pfdebug:subcommand = getreg todense decode encoding",
            "library-name = a b");

    private final List<String> types;
    private final List<String> filling;
    private final Map<String, String> values;
    private final Random random;
    private final MemoryServer server;
    private final MemoryClient reader;
    private final List<String> words = new ArrayList<>();

    /** The length of every repeated argument of the current command, and so the value of numkeys and similar counts. */
    private int repeats;

    private String lastKey = "";

    WriteGenerator(Random random, MemoryServer server) {
        this(random, server, TYPES, FILLING, List.of());
    }

    /**
     * Creates a generator that concentrates on some types.
     *
     * @param types their command groups
     * @param filling the commands that run more often, so that the others find data
     * @param moreValues additions to {@link #VALUES}
     */
    public WriteGenerator(
            Random random, MemoryServer server, List<String> types, List<String> filling, List<String> moreValues) {
        this.types = types;
        this.filling = filling;
        this.values = Stream.concat(VALUES.stream(), moreValues.stream())
                .map(row -> row.split(" = ", -1))
                .flatMap(row -> Stream.of(row[0].split(" ", -1)).map(name -> Map.entry(name, row[1])))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        this.random = random;
        this.server = server;
        this.reader = server.client();
    }

    /** Returns the commands that can change data, apart from those that run scripts. */
    static List<Command> writeCommands(MemoryServer server) {
        return server.store.commands.declared().stream()
                .filter(command -> command.has(CommandFlag.WRITE)
                        || (command.has(CommandFlag.MAY_REPLICATE)
                                && !command.has(CommandFlag.PUBSUB)
                                && !command.has(CommandFlag.RUNS_SCRIPTS)))
                // A server outside cluster mode refuses FLUSHSLOT.
                .filter(command -> !command.fullName().equals("cluster|flushslot"))
                // Only the source of a migration sends this one.
                .filter(command -> !command.fullName().equals("cluster|importslots"))
                .sorted(Comparator.comparing(Command::fullName))
                .toList();
    }

    /** Returns whether the command is under test: any command in the store, and only its own ones in an extension. */
    boolean covers(Command command) {
        return types.equals(TYPES) || types.contains(command.group());
    }

    /** Picks a command. Those that are not under test replace, move and delete the values of the others. */
    Command pickCommand(List<Command> commands) {
        if (random.nextInt(4) == 0) {
            return Objects.requireNonNull(server.store.commands.declared(pick(filling)));
        }
        return pick(
                random.nextBoolean()
                        ? commands
                        : commands.stream().filter(this::covers).toList());
    }

    List<String> next(Command command) {
        words.clear();
        words.addAll(List.of(command.fullName().split("\\|", -1)));
        int nameWords = words.size();
        repeats = 1 + random.nextInt(2) * random.nextInt(4);
        CommandSyntax.of(command).arguments.forEach(argument -> add(command, argument));
        if (words.size() > nameWords && random.nextInt(8) == 0) {
            int at = random.nextInt(nameWords, words.size());
            switch (random.nextInt(4)) {
                case 0 -> words.remove(at);
                case 1 -> words.addAll(List.copyOf(words.subList(at, words.size())));
                default -> words.set(at, pick("junk  nan -1 0 " + EXTREMES));
            }
        }
        return List.copyOf(words);
    }

    private void add(Command command, Argument argument) {
        if (argument.flags().contains("optional")
                && random.nextInt(5) > (argument.flags().contains("multiple") ? 3 : 1)) {
            return;
        }
        for (int i = 0; i < (argument.flags().contains("multiple") ? repeats : 1); i++) {
            if (argument.token() != null && (i == 0 || argument.flags().contains("multiple_token"))) {
                words.add(argument.token());
            }
            switch (argument.type()) {
                case "pure-token" -> {}
                case "block" -> argument.arguments().forEach(inner -> add(command, inner));
                case "oneof" -> add(command, pick(argument.arguments()));
                // A corrupt HyperLogLog makes its commands fail halfway.
                case "key" ->
                    words.add(key(command.name().equals("setrange") ? pick("string hyperloglog") : command.group()));
                default -> words.add(value(command, argument.name()));
            }
        }
    }

    /** Usually returns a key that is meant for the group's type. All keys share a hash slot. */
    protected final String key(String group) {
        boolean typed = TYPES.contains(group) || types.contains(group);
        lastKey = "{t}" + (typed && random.nextInt(20) > 0 ? group : pick(types)) + random.nextInt(1, 3);
        return lastKey;
    }

    /** Returns a value for the argument with this name. */
    protected String value(Command command, String name) {
        long now = server.store.instance.clock.nowMillis();
        return switch (name) {
            case "numkeys", "numfields", "numids", "num-vertices" -> Integer.toString(repeats);
            case "unix-time-seconds" -> Long.toString(now / 1000 + pick(List.of(-1, 1, 1000)));
            case "unix-time-milliseconds" -> Long.toString(now + pick(List.of(-1, 0, 20, 200, 1_000_000)));
            case "id", "last-id", "stream-id", "max_deleted_entry_id" ->
                command.name().equals("xreadgroup") ? pick("> > 0") : streamId(now);
            case "threshold" -> random.nextBoolean() ? pick("0 2 6") : streamId(now);
            case "serialized-value" ->
                String.valueOf(
                        (command.parent() == null ? read("DUMP", key("")) : read("FUNCTION", "DUMP")).byteText());
            case "function-code" ->
                "#!lua name=" + pick("a b") + "\nredis.register_function('" + pick("f g h") + "', function() end) "
                        + pick("  error()");
            default ->
                pick(Stream.of(command.name() + ":" + name, command.group() + ":" + name, name)
                        .map(values::get)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElseThrow(() -> new AssertionError(
                                "no generator for the argument '" + name + "' of " + command.fullName())));
        };
    }

    private String streamId(long now) {
        List<Reply> entries = read("XRANGE", lastKey, "-", "+").elements();
        return entries.isEmpty() || random.nextInt(3) == 0
                ? pick("0 1-1 " + now + "-5 " + now + "-*")
                : String.valueOf(pick(entries).elements().getFirst().text());
    }

    protected final Reply read(String... command) {
        return Objects.requireNonNull(reader.command(command));
    }

    protected final String pick(String values) {
        return pick(List.of(values.split(" ", -1)));
    }

    <T> T pick(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
