package dev.vedette.store.family.server;

import static dev.vedette.commands.CommandFlag.ADMIN;
import static dev.vedette.commands.CommandFlag.ALLOW_NO_ROLE;
import static dev.vedette.commands.CommandFlag.LOADING;
import static dev.vedette.commands.CommandFlag.NOSCRIPT;
import static dev.vedette.commands.CommandFlag.PROTECTED;
import static dev.vedette.commands.CommandFlag.SHOWS_DATA;
import static dev.vedette.commands.CommandFlag.STALE;
import static dev.vedette.store.command.Command.command;

import dev.vedette.commands.Errors;
import dev.vedette.keyspace.Access;
import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.Value;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.Help;
import dev.vedette.store.config.ConfigSaver;
import dev.vedette.store.family.persistence.Reload;
import dev.vedette.store.family.persistence.Shutdown;
import dev.vedette.store.family.scripting.Scripting;
import dev.vedette.store.persistence.aof.AppendOnlyFile;
import dev.vedette.store.persistence.snapshot.EntryPayloads;
import dev.vedette.store.replication.role.ReplicationOutbox;
import dev.vedette.store.state.client.Watches;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.instance.Settings.Switch;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.store.type.DataTypes;
import dev.vedette.store.type.list.ListValue;
import dev.vedette.syntax.Glob;
import dev.vedette.wire.resp.RedisVersion;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The DEBUG subcommands that apply to Vedette, for testing clients, replication and the server. The dispatcher
 * restricts access according to enable-debug-command.
 */
public final class DebugCommands {

    /** Subcommands that change the data or its replication history outside the change stream. */
    private static final Set<String> CHANGE_ONE_COPY =
            Set.of("reload", "loadaof", "populate", "replicate", "change-repl-id");

    private static final Set<String> SHOW_DATA =
            Set.of("digest", "digest-value", "htstats", "htstats-key", "listpack", "object", "quicklist");

    private static final String[] HELP = {
        "CHANGE-REPL-ID",
        "    Start a new replication history with a new replication ID.",
        "CONFIG-REWRITE-FORCE-ALL",
        "    Rewrite the configuration file with all directives.",
        "DIGEST",
        "    Show a digest of all data.",
        "DIGEST-VALUE <key> [<key> ...]",
        "    Show the digest of each key's value.",
        "ERROR <text>",
        "    Reply with <text> as an error.",
        "HTSTATS <database>",
        "    Show statistics of a database's hash table.",
        "INTERNAL_SECRET",
        "    Show a number that all nodes of one cluster share.",
        "LISTPACK <key>",
        "    Log the size of a listpack-encoded value.",
        "LOADAOF",
        "    Reload the data from the AOF.",
        "LOG <message>",
        "    Write a message to the log.",
        "OBJECT <key>",
        "    Show a value's encoding, size and idle time.",
        "PANIC",
        "    Simulate a crash: log a bug report and exit.",
        "POPULATE <count> [<prefix>] [<size>]",
        "    Create <count> string keys. They are not replicated.",
        "PROTOCOL <type>",
        "    Reply with a sample of the type: string, integer, double, bignum, null, array, set, map,",
        "    attrib, push, verbatim, true or false.",
        "QUICKLIST-PACKED-THRESHOLD <size>",
        "    Accepted and ignored: Vedette's lists have no such threshold.",
        "RELOAD [MERGE] [NOFLUSH] [NOSAVE]",
        "    Save an RDB file and load it again.",
        "REPLICATE <command> [<arg> ...]",
        "    Propagate a command without running it on this server.",
        "SEGFAULT",
        "    Simulate a crash by SIGSEGV.",
        "SET-ACTIVE-EXPIRE <0|1>",
        "    Turn active expiry off (0) or on (1). When off, keys expire only on access.",
        "SET-ALLOW-ACCESS-EXPIRED <0|1>",
        "    Let commands see (1) expired keys and fields that have not been deleted yet.",
        "SET-SKIP-CHECKSUM-VALIDATION <0|1>",
        "    Skip (1) or verify (0) the checksums of RDB files and RESTORE payloads.",
        "SLEEP <seconds>",
        "    Block the server for the given time.",
        "STRINGMATCH-LEN <string> <pattern>",
        "    Check whether a glob pattern matches a string.",
        "STRUCTSIZE",
        "    Show the sizes of the internal structures that store a key.",
    };

    /** The exit status of a process killed by SIGSEGV. */
    private static final int SEGFAULT_STATUS = 139;

    /** A subcommand and its allowed argument count, which includes DEBUG and the subcommand's name. */
    private record Sub(int argcMin, int argcMax, Command.Handler handler) {}

    private final Instance instance;
    private final Dataset dataset;
    private final Watches watches;
    private final Shutdown shutdown;
    private final Map<String, Sub> subcommands = new HashMap<>();

    public DebugCommands(
            Instance instance,
            Dataset dataset,
            Watches watches,
            Reload reload,
            Command.Handler fileReload,
            AppendOnlyFile appendOnly,
            Shutdown shutdown,
            Scripting scripting,
            ConfigSaver configSaver,
            ReplicationOutbox outbox,
            BackgroundDigest digest) {
        this.instance = instance;
        this.dataset = dataset;
        this.watches = watches;
        this.shutdown = shutdown;
        int any = Integer.MAX_VALUE;
        sub("help", 2, 2, call -> Help.write(call.out(), "debug", HELP));
        sub("digest", 2, 2, digest::run);
        sub("digest-value", 2, any, DebugCommands::digestValue);
        sub("error", 3, 3, DebugCommands::error);
        sub("htstats", 3, 3, DebugCommands::tableStats);
        sub("htstats-key", 3, 3, DebugCommands::valueStats);
        sub("listpack", 3, 3, this::listpack);
        sub("log", 3, 3, this::log);
        sub("object", 3, 3, this::object);
        sub("panic", 2, any, call -> crash("DEBUG PANIC"));
        sub("assert", 2, any, call -> crash("DEBUG ASSERT"));
        sub("segfault", 2, any, call -> crash("crashed by signal: 11, DEBUG SEGFAULT"));
        // Redis's cluster tests turn this filter off before they begin. There are no gossip packets to filter.
        sub("drop-cluster-packet-filter", 3, 3, call -> {
            call.integerArg(2, -1, -1, "ERR Nodes exchange no gossip packets; only -1 (no filter) is accepted");
            if (!call.failed()) {
                call.out().ok();
            }
        });
        sub("populate", 3, 5, this::populate);
        sub("protocol", 3, 3, DebugCommands::protocol);
        sub("quicklist", 3, 4, this::quicklist);
        sub("quicklist-packed-threshold", 3, 3, call -> call.out().ok());
        sub("replicate", 3, any, DebugCommands::replicate);
        sub("replybuffer", 4, 4, call -> call.out().ok());
        sub("set-active-expire", 3, 3, this::setActiveExpire);
        sub("set-allow-access-expired", 3, 3, call -> {
            instance.setSwitch(Switch.ACCESS_EXPIRED, !call.args().is(2, "0"));
            call.out().ok();
        });
        sub("internal_secret", 2, 2, this::clusterFingerprint);
        sub("set-skip-checksum-validation", 3, 3, this::setSkipChecksumValidation);
        sub("sleep", 3, 3, DebugCommands::sleep);
        sub("stringmatch-len", 4, 4, DebugCommands::stringMatch);
        sub("structsize", 2, 2, DebugCommands::structSize);
        sub("reload", 2, any, reload::run);
        sub("loadaof", 2, 2, fileReload);
        sub("aof-flush-sleep", 3, 3, call -> {
            appendOnly.delayWrites(call.integerArg(2));
            if (!call.failed()) {
                call.out().ok();
            }
        });
        sub("pause-cron", 3, 3, shutdown::pauseSignals);
        sub("set-disable-deny-scripts", 3, 3, call -> {
            scripting.allowAll(!call.args().is(2, "0"));
            call.out().ok();
        });
        sub("config-rewrite-force-all", 2, 2, call -> rewriteConfig(call, configSaver));
        sub("change-repl-id", 2, 2, call -> changeReplicationId(call, outbox));
    }

    private void sub(String name, int argcMin, int argcMax, Command.Handler handler) {
        subcommands.put(name, new Sub(argcMin, argcMax, handler));
    }

    /** Returns the command declarations. */
    public List<Command> family() {
        return List.of(command("debug", "Provides subcommands for testing and debugging.")
                .complexity("Depends on the subcommand.")
                .group("server")
                .arity(-2)
                .flags(ADMIN, NOSCRIPT, LOADING, STALE, PROTECTED, ALLOW_NO_ROLE)
                .flagFinder((args, declared) ->
                        args.count() > 1 && SHOW_DATA.contains(args.text(1).toLowerCase(Locale.ROOT))
                                ? declared | SHOWS_DATA.bit()
                                : declared)
                .runs(this::run));
    }

    private void run(Call call) {
        String name = call.args().text(1).toLowerCase(Locale.ROOT);
        Sub sub = subcommands.get(name);
        if (sub == null || call.argc() < sub.argcMin || call.argc() > sub.argcMax) {
            call.fail(Errors.subcommandSyntax("DEBUG", call.args().text(1)));
            return;
        }
        if (dataset.control.hasWriteQuorum() && CHANGE_ONE_COPY.contains(name)) {
            call.fail(
                    "ERR DEBUG " + name.toUpperCase(Locale.ROOT)
                            + " is not allowed in quorum mode, because it could make"
                            + " the copies differ. Restart the server to reload its files, or first use CONFIG SET write-quorum off.");
            return;
        }
        if (CHANGE_ONE_COPY.contains(name)) {
            dataset.replication.markStreamBypassed();
        }
        sub.handler.run(call);
    }

    // ------------------------------------------------------------------ data

    private static void digestValue(Call call) {
        call.out().array(call.argc() - 2);
        for (int i = 2; i < call.argc(); i++) {
            Object entry = call.db()
                    .peekRaw(
                            call.args().array(i),
                            call.args().offset(i),
                            call.args().length(i));
            call.out().simple(entry == null ? DatasetDigest.none() : DatasetDigest.ofValue(entry));
        }
    }

    private void populate(Call call) {
        long count = call.integerArg(2, 0, Long.MAX_VALUE, Errors.MUST_BE_POSITIVE);
        long size = call.argc() == 5 && !call.failed()
                ? call.integerArg(4, 0, Integer.MAX_VALUE, Errors.MUST_BE_POSITIVE)
                : 0;
        if (call.failed()) {
            return;
        }
        String prefix = call.argc() == 3 ? "key" : call.args().text(3);
        for (long i = 0; i < count; i++) {
            byte[] key = (prefix + ":" + i).getBytes(StandardCharsets.UTF_8);
            if (call.db().peek(key, 0, key.length) == null) {
                byte[] value = ("value:" + i).getBytes(StandardCharsets.US_ASCII);
                byte[] sized = size == 0 ? value : Arrays.copyOf(value, (int) size);
                call.db().setString(key, 0, key.length, sized, 0, sized.length, -1);
                watches.touched(call.db(), key);
            }
        }
        call.out().ok();
    }

    private void object(Call call) {
        Object entry = entry(call);
        if (entry == null) {
            return;
        }
        int access = Entries.access(entry);
        StringBuilder text = new StringBuilder("Value at:0x")
                .append(String.format(Locale.ROOT, "%08x", Entries.address(entry)))
                .append(" refcount:1 encoding:")
                .append(DataTypes.encoding(entry, call.settings()))
                .append(" serializedlength:")
                .append(new EntryPayloads(instance.config, call.nowMillis()).serializedLength(entry))
                .append(" lru:")
                .append(access)
                .append(" lru_seconds_idle:")
                .append(Access.idleSeconds(access, call.nowMillis()));
        if (Entries.value(entry) instanceof ListValue list) {
            text.append(" ql_nodes:").append(list.chunks());
            text.append(" ql_avg_node:").append(ReadableNumbers.fixed((double) list.size() / list.chunks(), 2));
            text.append(" ql_listpack_max:").append(call.settings().listMaxListpackSize);
            text.append(" ql_compressed:").append(call.settings().listCompressDepth != 0 ? 1 : 0);
            text.append(" ql_uncompressed_size:").append(list.chunkBytes());
        }
        call.out().simple(text.toString());
    }

    private static @org.jspecify.annotations.Nullable Object entry(Call call) {
        Object entry = call.db()
                .peekRaw(
                        call.args().array(2), call.args().offset(2), call.args().length(2));
        if (entry == null) {
            call.fail(Errors.NO_SUCH_KEY);
        }
        return entry;
    }

    private void listpack(Call call) {
        Object entry = entry(call);
        if (entry == null) {
            return;
        }
        if (!DataTypes.encoding(entry, call.settings()).startsWith("listpack")) {
            call.fail("ERR Not a listpack encoded object.");
            return;
        }
        logValue(entry);
        call.out().simple("Listpack structure printed on stdout");
    }

    private void quicklist(Call call) {
        Object entry = entry(call);
        if (entry == null) {
            return;
        }
        if (!Entries.encoding(entry).equals("quicklist")) {
            call.fail("ERR Not a quicklist encoded object.");
            return;
        }
        logValue(entry);
        call.out().simple("Quicklist structure printed on stdout");
    }

    private void logValue(Object entry) {
        Value value = Entries.value(entry);
        instance.log.log(
                System.Logger.Level.INFO,
                "DEBUG: " + Entries.encoding(entry) + " of " + (value == null ? 1 : value.size()) + " elements, about "
                        + Entries.memoryBytes(entry) + " bytes");
    }

    // ------------------------------------------------------------------ tables

    private static void tableStats(Call call) {
        long number = call.integerArg(2);
        if (call.failed()) {
            return;
        }
        if (number < 0 || number >= call.keyspace().databaseCount()) {
            call.fail("ERR Out of range database");
            return;
        }
        String stats = call.db((int) number).describeTable();
        call.out().verbatim("txt", stats.getBytes(StandardCharsets.US_ASCII));
    }

    private static void valueStats(Call call) {
        Object entry = entry(call);
        if (entry == null) {
            return;
        }
        String encoding = Entries.encoding(entry);
        Value value = Entries.value(entry);
        if (value == null || !encoding.equals("hashtable") && !encoding.equals("skiplist")) {
            call.fail("ERR The value stored at the specified key is not represented using an hash table");
            return;
        }
        String stats = "number of elements: " + value.size() + "\nabout " + value.memoryBytes() + " bytes\n";
        call.out().verbatim("txt", stats.getBytes(StandardCharsets.US_ASCII));
    }

    private static void structSize(Call call) {
        call.out().bulk("bits:64 packed_entry_header:5 packed_ttl:8 object_entry:32 slot:5 array_header:12");
    }

    // ------------------------------------------------------------------ server

    private void changeReplicationId(Call call, ReplicationOutbox outbox) {
        instance.log.log(System.Logger.Level.WARNING, "Changing replication IDs after receiving DEBUG change-repl-id");
        dataset.replication.renew();
        outbox.sendIdentity(true, false);
        call.out().ok();
    }

    /** Tools for Redis 8 compare this number to see that nodes have joined one cluster. Here it derives from the public ID. */
    private void clusterFingerprint(Call call) {
        if (call.inClusterMode()) {
            call.out()
                    .integer(String.valueOf(dataset.control.clusterInfo().get("cluster_id"))
                                    .hashCode()
                            & 0xffff);
        } else {
            call.fail("ERR Internal secret is missing");
        }
    }

    private void rewriteConfig(Call call, ConfigSaver saver) {
        if (instance.config.file() == null) {
            call.fail("ERR CONFIG-REWRITE-FORCE-ALL failed: No such file or directory");
            return;
        }
        String reason = saver.save(true);
        if (reason == null) {
            call.out().ok();
        } else {
            call.fail("ERR CONFIG-REWRITE-FORCE-ALL failed: " + reason);
        }
    }

    private void log(Call call) {
        instance.log.log(
                System.Logger.Level.WARNING, "DEBUG LOG: " + call.args().text(2));
        call.out().ok();
    }

    private static void replicate(Call call) {
        byte[][] words = new byte[call.argc() - 2][];
        for (int i = 2; i < call.argc(); i++) {
            words[i - 2] = call.bytes(i);
        }
        call.propagation().command(words);
        call.out().ok();
    }

    private void setActiveExpire(Call call) {
        instance.setSwitch(Switch.ACTIVE_EXPIRE, !call.args().is(2, "0"));
        call.out().ok();
    }

    private void setSkipChecksumValidation(Call call) {
        dataset.persistence.skipChecksums(!call.args().is(2, "0"));
        call.out().ok();
    }

    /** Blocks the event loop, which stops all clients and timers of this node. */
    private static void sleep(Call call) {
        double seconds = dev.vedette.syntax.Doubles.parse(
                call.args().array(2), call.args().offset(2), call.args().length(2));
        try {
            Thread.sleep(Math.max(0, Double.isNaN(seconds) ? 0 : (long) (seconds * 1000)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        call.out().ok();
    }

    private void crash(String what) {
        instance.log.log(
                System.Logger.Level.ERROR, "=== VEDETTE BUG REPORT START === " + RedisVersion.TEXT + " " + what);
        shutdown.crash(SEGFAULT_STATUS);
    }

    private static void stringMatch(Call call) {
        boolean matches = Glob.matches(call.bytes(3), call.bytes(2), false);
        call.out().integer(matches ? 1 : 0);
    }

    // ------------------------------------------------------------------ protocol

    private static void error(Call call) {
        String text = new String(call.bytes(2), StandardCharsets.ISO_8859_1)
                .replace('\r', ' ')
                .replace('\n', ' ');
        byte[] reply = ("-" + text + "\r\n").getBytes(StandardCharsets.ISO_8859_1);
        call.out().raw(reply, 0, reply.length);
    }

    private static void protocol(Call call) {
        Replies out = call.out();
        switch (call.args().text(2).toLowerCase(Locale.ROOT)) {
            case "string" -> out.bulk("Hello World");
            case "integer" -> out.integer(12345);
            case "double" -> out.dbl(3.141);
            case "bignum" -> out.bigNumber("1234567999999999999999999999999999999");
            case "null" -> out.nil();
            case "array" -> {
                out.array(3);
                threeIntegers(out);
            }
            case "set" -> {
                out.set(3);
                threeIntegers(out);
            }
            case "map" -> {
                out.map(3);
                for (int i = 0; i < 3; i++) {
                    out.integer(i);
                    out.bool(i == 1);
                }
            }
            case "attrib" -> attribute(out);
            case "push" -> push(call);
            case "verbatim" -> out.verbatim("txt", "This is a verbatim\nstring".getBytes(StandardCharsets.US_ASCII));
            case "true" -> out.bool(true);
            case "false" -> out.bool(false);
            default ->
                call.fail("ERR Wrong protocol type name. Please use one of the following:"
                        + " string|integer|double|bignum|null|array|set|map|attrib|push|verbatim|true|false");
        }
    }

    private static void threeIntegers(Replies out) {
        for (int i = 0; i < 3; i++) {
            out.integer(i);
        }
    }

    private static void attribute(Replies out) {
        if (out.protocol() == 3) {
            out.attribute(1);
            out.bulk("key-popularity");
            out.array(2);
            out.bulk("key:123");
            out.integer(90);
        }
        out.bulk("Some real reply following the attribute");
    }

    private static void push(Call call) {
        if (call.out().protocol() != 3) {
            call.fail("ERR RESP2 is not supported by this command");
            return;
        }
        call.out().push(2);
        call.out().bulk("server-cpu-usage");
        call.out().integer(42);
        call.out().bulk("Some real reply following the push reply");
    }
}
