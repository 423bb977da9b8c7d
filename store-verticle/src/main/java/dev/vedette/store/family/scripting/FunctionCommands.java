package dev.vedette.store.family.scripting;

import static dev.vedette.commands.CommandFlag.ALLOW_BUSY;
import static dev.vedette.commands.CommandFlag.COUNTS_OWN_DATA;
import static dev.vedette.commands.CommandFlag.DENYOOM;
import static dev.vedette.commands.CommandFlag.MAY_REPLICATE;
import static dev.vedette.commands.CommandFlag.NOSCRIPT;
import static dev.vedette.commands.CommandFlag.READONLY;
import static dev.vedette.commands.CommandFlag.RUNS_SCRIPTS;
import static dev.vedette.commands.CommandFlag.SHOWS_DATA;
import static dev.vedette.commands.CommandFlag.WRITE;
import static dev.vedette.commands.KeySpec.ACCESS_UPDATE;
import static dev.vedette.commands.KeySpec.READ;
import static dev.vedette.commands.KeySpec.counted;
import static dev.vedette.store.command.Command.command;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.keyspace.Keyspace;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.Help;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.disk.PersistenceState;
import dev.vedette.store.state.gate.ReplyGate.Verdict;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.store.state.stats.Counter;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Glob;
import dev.vedette.wire.rdb.DumpPayload;
import dev.vedette.wire.rdb.RdbFormatException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The FCALL and FUNCTION commands. */
public final class FunctionCommands {

    private static final String SHARDS = "request_policy:all_shards";
    private static final String ALL_SUCCEEDED = "response_policy:all_succeeded";

    private final ServerConfig config;
    private final PersistenceState persistence;
    private final Dataset dataset;
    private final Scripting scripting;

    /** With a write quorum, the round of the last change of the libraries. */
    private long changeRound;

    public FunctionCommands(ServerConfig config, Dataset dataset, Scripting scripting) {
        this.config = config;
        this.dataset = dataset;
        this.persistence = dataset.persistence;
        this.scripting = scripting;
    }

    /** Returns the command declarations. */
    public List<Command> family() {
        return List.of(
                ScriptCommands.running("fcall", "7.0.0", "Runs a function.")
                        .complexity("Depends on the function.")
                        .flags(MAY_REPLICATE)
                        .keys(counted(2, ACCESS_UPDATE))
                        .flagFinder(this::flags)
                        .runs(call -> call(call, false)),
                ScriptCommands.running("fcall_ro", "7.0.0", "Runs a read-only function.")
                        .complexity("Depends on the function.")
                        .flags(READONLY)
                        .keys(counted(2, READ))
                        .flagFinder(this::flags)
                        .runs(call -> call(call, true)),
                command("function", "Manages function libraries.")
                        .since("7.0.0")
                        .complexity("Depends on the subcommand.")
                        .group("scripting")
                        .arity(-2)
                        .sub(
                                subcommand("delete", "Removes a library with its functions.")
                                        .arity(3)
                                        .flags(NOSCRIPT, WRITE, RUNS_SCRIPTS)
                                        .tips(SHARDS, ALL_SUCCEEDED)
                                        .runs(call -> change(call, this::delete)),
                                subcommand("dump", "Returns all libraries as a payload for FUNCTION RESTORE.")
                                        .complexity("O(N) for N functions.")
                                        .arity(2)
                                        .flags(NOSCRIPT, SHOWS_DATA)
                                        .runs(this::dump),
                                subcommand("flush", "Removes all libraries.")
                                        .complexity("O(N) for N deleted functions.")
                                        .arity(-2)
                                        .flags(NOSCRIPT, WRITE)
                                        .tips(SHARDS, ALL_SUCCEEDED)
                                        .runs(call -> change(call, this::flush)),
                                Help.of(
                                                "function",
                                                "7.0.0",
                                                "LOAD [REPLACE] <FUNCTION CODE>",
                                                "    Load a library from its source.",
                                                "DELETE <LIBRARY NAME>",
                                                "    Remove a library.",
                                                "LIST [LIBRARYNAME PATTERN] [WITHCODE]",
                                                "    List libraries: name, engine, functions, and with WITHCODE the source.",
                                                "STATS",
                                                "    Return the running function and the number of libraries per engine.",
                                                "KILL",
                                                "    Stop the running function, unless it has written data.",
                                                "FLUSH [ASYNC|SYNC]",
                                                "    Remove all libraries.",
                                                "DUMP",
                                                "    Return all libraries as a payload for FUNCTION RESTORE.",
                                                "RESTORE <PAYLOAD> [FLUSH|APPEND|REPLACE]",
                                                "    Load libraries from a payload. FLUSH first deletes all existing libraries.",
                                                "    APPEND, the default, fails if a library name is taken. REPLACE overwrites",
                                                "    libraries with the same name.")
                                        .group("scripting")
                                        .acl(AclCategory.SCRIPTING),
                                subcommand("kill", "Stops the running function.")
                                        .arity(2)
                                        .flags(NOSCRIPT, ALLOW_BUSY)
                                        .tips(SHARDS, "response_policy:one_succeeded")
                                        .runs(call -> ScriptCommands.kill(scripting, call, false)),
                                subcommand("list", "Lists libraries and their functions.")
                                        .complexity("O(N) for N functions.")
                                        .arity(-2)
                                        .flags(NOSCRIPT, RUNS_SCRIPTS, SHOWS_DATA)
                                        .tips("nondeterministic_output_order")
                                        .runs(this::list),
                                subcommand("load", "Loads a function library from source code.")
                                        .complexity(
                                                "O(N) for a library of N bytes, plus the time its top-level code runs.")
                                        .arity(-3)
                                        .flags(NOSCRIPT, WRITE, DENYOOM, RUNS_SCRIPTS)
                                        .tips(SHARDS, ALL_SUCCEEDED)
                                        .runs(call -> change(call, this::load)),
                                subcommand("restore", "Loads libraries from a FUNCTION DUMP payload.")
                                        .complexity("O(N) for N functions in the payload.")
                                        .arity(-3)
                                        .flags(NOSCRIPT, WRITE, DENYOOM, RUNS_SCRIPTS)
                                        .tips(SHARDS, ALL_SUCCEEDED)
                                        .runs(call -> change(call, this::restore)),
                                subcommand("stats", "Returns the running function and engine statistics.")
                                        .arity(2)
                                        .flags(NOSCRIPT, ALLOW_BUSY, COUNTS_OWN_DATA)
                                        .tips("nondeterministic_output", SHARDS, "response_policy:special")
                                        .flagFinder((_, declared) ->
                                                scripting.current() == null ? declared | SHOWS_DATA.bit() : declared)
                                        .runs(this::stats)));
    }

    private static Command subcommand(String name, String summary) {
        return command(name, summary).since("7.0.0").group("scripting").acl(AclCategory.SCRIPTING);
    }

    // ------------------------------------------------------------------ running

    private long flags(Args args, long declared) {
        Library.Function function = scripting.libraries().function(args.latin(1));
        Set<ScriptFlag> flags = function == null ? null : function.script().flags();
        return flags == null ? declared : ScriptFlag.commandFlags(declared, flags);
    }

    private void call(Call call, boolean readOnly) {
        Library.Function function = scripting.libraries().function(call.args().latin(1));
        if (function == null) {
            call.fail("ERR Function not found");
            return;
        }
        int keys = ScriptCommands.keyCount(call, "ERR Bad number of keys provided");
        if (!call.failed()) {
            scripting.function(call, function.script(), readOnly, keys);
        }
    }

    private void change(Call call, Consumer<Call> handler) {
        changeRound = dataset.gate.joinRound(call.session());
        handler.accept(call);
    }

    /** No round closes while a function runs, so FUNCTION STATS then waits only for an uncommitted change of the libraries. */
    private void awaitLibraries(Call call) {
        Verdict verdict = dataset.gate.checkRound(changeRound);
        if (verdict == Verdict.DELAY) {
            call.session().awaitRound(changeRound);
        } else if (verdict == Verdict.DISCARD && dataset.control.refusal() != null) {
            call.fail(dataset.control.refusal());
        }
    }

    private void stats(Call call) {
        ScriptRun run = scripting.current();
        if (run != null && run.isEval) {
            call.fail(scripting.busyError());
        } else if (run != null) {
            awaitLibraries(call);
        }
        if (call.failed()) {
            return;
        }
        Replies out = call.out();
        out.map(2);
        out.bulk("running_script");
        if (run == null) {
            out.nil();
        } else {
            out.map(3);
            out.field("name", run.script.name());
            out.bulk("command");
            out.array(run.args.count());
            for (int i = 0; i < run.args.count(); i++) {
                out.bulk(run.args.array(i), run.args.offset(i), run.args.length(i));
            }
            out.field("duration_ms", run.elapsedMillis());
        }
        out.bulk("engines");
        out.map(1);
        out.bulk("LUA");
        out.map(2);
        out.field("libraries_count", scripting.libraryCount());
        out.field("functions_count", scripting.functionCount());
    }

    // ------------------------------------------------------------------ libraries

    private void load(Call call) {
        boolean replace = false;
        int last = call.argc() - 1;
        for (int i = 2; i < last; i++) {
            if (!call.args().is(i, "replace")) {
                call.fail("ERR Unknown option given: " + call.args().latin(i));
                return;
            }
            replace = true;
        }
        if (!beginLoad(call, call.args().length(last))) {
            return;
        }
        try {
            String name = scripting.libraries().load(call.bytes(last), replace, call.fromMaster());
            call.addChanges(1);
            call.out().bulk(name);
        } catch (Library.BadLibraryException bad) {
            call.fail(bad.error());
        } finally {
            scripting.endLoad();
        }
    }

    /** Calls {@link Scripting#beginLoad} if this much more source code fits. Otherwise fails the call and returns false. */
    private boolean beginLoad(Call call, long sourceBytes) {
        // A dump's libraries are compiled first, because the limit must not drop any of them.
        scripting.libraries().all();
        String refusal = call.fromMaster() ? null : scripting.libraryRefusal(sourceBytes);
        if (refusal != null) {
            call.fail(refusal);
            return false;
        }
        scripting.beginLoad(call);
        return true;
    }

    private void delete(Call call) {
        if (scripting.libraries().delete(call.args().latin(2))) {
            call.addChanges(1);
            call.out().ok();
        } else {
            call.fail("ERR Library not found");
        }
    }

    private static boolean hasTooMany(Call call, int max) {
        if (call.argc() <= max) {
            return false;
        }
        call.fail(Errors.subcommandSyntax("FUNCTION", call.args().latin(1)));
        return true;
    }

    private void flush(Call call) {
        if (hasTooMany(call, 3)) {
            return;
        }
        if (call.argc() == 3 && !call.args().is(2, "sync") && !call.args().is(2, "async")) {
            call.fail("ERR FUNCTION FLUSH only supports SYNC|ASYNC option");
            return;
        }
        countLazyFree(call, scripting.functionCount());
        scripting.libraries().flush();
        call.addChanges(1);
        call.out().ok();
    }

    /** Counts the objects that Redis's FUNCTION FLUSH would free in the background: the functions and their engine. */
    private static void countLazyFree(Call call, int functions) {
        boolean async = call.argc() == 3 ? call.args().is(2, "async") : call.settings().lazyfreeLazyUserFlush;
        if (async && functions > Keyspace.LAZY_FREE_THRESHOLD) {
            call.stats().add(Counter.LAZY_FREED_OBJECTS, functions + 1);
        }
    }

    private void list(Call call) {
        byte[] pattern = null;
        boolean withCode = false;
        for (int i = 2; i < call.argc(); i++) {
            if (!withCode && call.args().is(i, "withcode")) {
                withCode = true;
            } else if (pattern == null && call.args().is(i, "libraryname")) {
                if (++i == call.argc()) {
                    call.fail("ERR library name argument was not given");
                    return;
                }
                pattern = call.bytes(i);
            } else {
                call.fail("ERR Unknown argument " + call.args().latin(i));
                return;
            }
        }
        int mark = call.out().open();
        int count = 0;
        for (Library library : scripting.libraries().all().values()) {
            byte[] name = library.name().getBytes(StandardCharsets.ISO_8859_1);
            if (pattern == null || Glob.matches(pattern, name, true)) {
                show(library, withCode, call.out());
                count++;
            }
        }
        call.out().closeArray(mark, count);
    }

    private static void show(Library library, boolean withCode, Replies out) {
        out.map(withCode ? 4 : 3);
        out.field("library_name", library.name());
        out.field("engine", "LUA");
        out.bulk("functions");
        out.array(library.functions.size());
        library.functions.forEach((name, function) -> show(name, function, out));
        if (withCode) {
            out.field("library_code", library.source());
        }
    }

    private static void show(String name, Library.Function function, Replies out) {
        out.map(3);
        out.field("name", name);
        out.bulk("description");
        String description = function.description();
        if (description == null) {
            out.nil();
        } else {
            out.bulk(description.getBytes(StandardCharsets.ISO_8859_1));
        }
        out.bulk("flags");
        Set<ScriptFlag> flags = function.script().flags();
        out.set(flags == null ? 0 : flags.size());
        if (flags != null) {
            flags.forEach(flag -> out.simple(flag.word()));
        }
    }

    // ------------------------------------------------------------------ dumps

    private void dump(Call call) {
        call.out().bulk(payload(persistence.functionLibraries));
    }

    private byte[] payload(List<byte[]> sources) {
        return DumpPayload.write(config.getBool("rdbcompression"), out -> {
            for (byte[] source : sources) {
                out.function(source);
            }
        });
    }

    private void restore(Call call) {
        if (hasTooMany(call, 4)) {
            return;
        }
        Libraries.Policy policy = call.argc() == 3 ? Libraries.Policy.APPEND : policy(call);
        if (policy == null) {
            call.fail("ERR Wrong restore policy given, value should be either FLUSH, APPEND or REPLACE.");
            return;
        }
        List<byte[]> sources = sources(call);
        if (sources == null
                || !beginLoad(
                        call,
                        sources.stream().mapToLong(source -> source.length).sum())) {
            return;
        }
        try {
            scripting.libraries().restore(sources, policy);
            call.addChanges(1);
            // Older replicas reject a newer RDB version and a missing checksum.
            if (!DumpPayload.isPortable(call.bytes(2))) {
                call.propagation()
                        .command(call.bytes(0), call.bytes(1), payload(sources), ByteText.bytes(policy.name()));
            }
            call.out().ok();
        } catch (Library.BadLibraryException bad) {
            call.fail(bad.error());
        } finally {
            scripting.endLoad();
        }
    }

    private static Libraries.@Nullable Policy policy(Call call) {
        for (Libraries.Policy policy : Libraries.Policy.values()) {
            if (call.args().is(3, policy.name().toLowerCase(Locale.ROOT))) {
                return policy;
            }
        }
        return null;
    }

    /** Returns the library sources in a FUNCTION DUMP payload. If it is invalid, fails the call and returns null. */
    private @Nullable List<byte[]> sources(Call call) {
        List<byte[]> sources = new ArrayList<>();
        try {
            DumpPayload.readFunctions(call.bytes(2), !persistence.skipsChecksums(), sources::add);
            return sources;
        } catch (RdbFormatException bad) {
            switch (bad.kind()) {
                case VERSION, CHECKSUM -> call.fail("ERR DUMP payload version or checksum are wrong");
                case CORRUPT -> call.fail("ERR given type is not a function");
                case UNEXPECTED_EOF, SIGNATURE -> call.fail("ERR failed loading the given functions payload");
            }
        } catch (IOException impossible) {
            throw new IllegalStateException("reading from a byte array failed", impossible);
        }
        return null;
    }
}
