package dev.vedette.store.family.server;

import static dev.vedette.commands.CommandFlag.ADMIN;
import static dev.vedette.commands.CommandFlag.LOADING;
import static dev.vedette.commands.CommandFlag.NOSCRIPT;
import static dev.vedette.commands.CommandFlag.STALE;
import static dev.vedette.store.command.Command.command;

import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.Errors;
import dev.vedette.config.Directive;
import dev.vedette.config.Directives;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.DeferredCall;
import dev.vedette.store.command.Help;
import dev.vedette.store.config.ConfigSaver;
import dev.vedette.store.family.acl.Users;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.gate.OutputHold;
import dev.vedette.store.state.instance.Endpoints;
import dev.vedette.store.state.instance.Instance;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** CONFIG and its subcommands. */
public final class ConfigCommands {

    private static final CommandFlag[] FLAGS = {ADMIN, NOSCRIPT, LOADING, STALE};
    private static final long COMMIT_MILLIS_MAX = 10_000;
    private static final String NOT_COMMITTED =
            "write-quorum was not committed in time. Check that a majority of the voters is"
                    + " reachable; the change may still take effect.";

    private final Instance instance;
    private final Dataset dataset;
    private final Endpoints endpoints;
    private final Users users;
    private final ConfigSaver saver;

    public ConfigCommands(Instance instance, Dataset dataset, Endpoints endpoints, Users users, ConfigSaver saver) {
        this.saver = saver;
        this.instance = instance;
        this.dataset = dataset;
        this.endpoints = endpoints;
        this.users = users;
    }

    /** Returns the command declarations. */
    public List<Command> family() {
        return List.of(command("config", "Reads and changes the configuration. See the subcommands.")
                .since("2.0.0")
                .complexity("Depends on the subcommand.")
                .group("server")
                .arity(-2)
                .sub(
                        command("get", "Returns the directives that match glob patterns.")
                                .since("2.0.0")
                                .complexity("O(N) for N directives given.")
                                .group("server")
                                .arity(-3)
                                .flags(FLAGS)
                                .runs(this::get),
                        command("set", "Changes one or more directives atomically.")
                                .since("2.0.0")
                                .complexity("O(N) for N directives given.")
                                .group("server")
                                .arity(-4)
                                .flags(FLAGS)
                                .tips("request_policy:all_nodes", "response_policy:all_succeeded")
                                .secrets(ConfigCommands::isSecret)
                                .runs(this::set),
                        command("resetstat", "Resets the statistics shown by INFO.")
                                .since("2.0.0")
                                .group("server")
                                .arity(2)
                                .flags(FLAGS)
                                .runs(this::resetStat),
                        command("rewrite", "Writes the current settings to the configuration file.")
                                .since("2.8.0")
                                .group("server")
                                .arity(2)
                                .flags(FLAGS)
                                .runs(this::rewrite),
                        Help.of(
                                "config",
                                "5.0.0",
                                "GET <pattern> [<pattern> ...]",
                                "    Show the directives whose names match a glob pattern.",
                                "SET <directive> <value> [<directive> <value> ...]",
                                "    Change directives while the server runs.",
                                "RESETSTAT",
                                "    Reset the statistics shown by INFO.",
                                "REWRITE",
                                "    Write the current settings to the configuration file.")));
    }

    /** Decodes an argument as Latin-1, because the configuration stores one byte per char. */
    private static String latin1(Call call, int arg) {
        return new String(
                call.args().array(arg), call.args().offset(arg), call.args().length(arg), StandardCharsets.ISO_8859_1);
    }

    private static List<String> words(Call call) {
        List<String> words = new ArrayList<>();
        for (int i = 2; i < call.argc(); i++) {
            words.add(latin1(call, i));
        }
        return words;
    }

    private void get(Call call) {
        Map<String, String> found = instance.config.get(words(call));
        call.out().map(found.size());
        found.forEach((name, value) -> {
            call.out().bulk(name.getBytes(StandardCharsets.ISO_8859_1));
            call.out().bulk(value.getBytes(StandardCharsets.ISO_8859_1));
        });
    }

    /** Returns true if an argument of CONFIG SET is the value of a sensitive directive and must be redacted. */
    private static boolean isSecret(Args args, int argument) {
        if (argument < 3 || argument % 2 == 0) {
            return false;
        }
        Directive directive = Directives.find(args.text(argument - 1));
        return directive != null && directive.is(Directive.Trait.SENSITIVE);
    }

    private void set(Call call) {
        if (call.argc() % 2 != 0) {
            call.fail("ERR syntax error");
            return;
        }
        if (dataset.persistence.load.isBlocking()
                && !dataset.persistence.load.isFromMaster()
                && sets(call, "appendonly")) {
            call.fail(Errors.LOADING); // the directive selects the files that are being loaded
            return;
        }
        String refusal = instance.config.set(words(call), call.session().isLocal(), dataset.persistence.isLoading());
        if (refusal != null) {
            call.fail(refusal);
            return;
        }
        Future<Void> commit = sets(call, "write-quorum") ? quorumCommit() : Future.succeededFuture();
        if (call.mayBlock() && !(commit.isComplete() && endpoints.listening().isComplete())) {
            replyWhenApplied(call, commit);
            return;
        }
        call.out().ok();
        if (!commit.isComplete()) {
            OutputHold hold = new OutputHold(dataset.gate, call.session());
            commit.onComplete(result ->
                    hold.end(result.succeeded() ? null : result.cause().getMessage(), instance.log));
        }
    }

    /** Returns the outcome of the pending change of the write quorum, which an earlier command may have requested. */
    private Future<Void> quorumCommit() {
        if (dataset.control.quorumChange().isComplete()) {
            return Future.succeededFuture();
        }
        Promise<Void> outcome = Promise.promise();
        dataset.control.quorumChange().onSuccess(outcome::tryComplete).onFailure(outcome::tryFail);
        instance.clock.after(COMMIT_MILLIS_MAX, () -> outcome.tryFail(NOT_COMMITTED));
        return outcome.future();
    }

    private static boolean sets(Call call, String directive) {
        for (int i = 2; i < call.argc(); i += 2) {
            if (call.args().is(i, directive)) {
                return true;
            }
        }
        return false;
    }

    /** Delays the reply until a new write quorum is committed and a new address is bound, as the client may rely on either. */
    private void replyWhenApplied(Call call, Future<Void> commit) {
        DeferredCall reply =
                call.defer(commit.isComplete() ? DeferredCall.Work.ADMIN : DeferredCall.Work.ADMIN_IN_ANY_ROLE);
        Future<?> applied = endpoints.listening().isComplete() ? commit : Future.all(commit, endpoints.listening());
        applied.onComplete(result -> reply.finish(
                result.succeeded()
                        ? null
                        : "ERR CONFIG SET failed - " + result.cause().getMessage()));
    }

    private void resetStat(Call call) {
        call.stats().reset();
        users.acl().denials().reset();
        dataset.replication.resetCounts();
        dataset.persistence.bgsave.resetRuns();
        dataset.appendOnly.rewrite.resetRuns();
        for (Command command : call.commands().declared()) {
            command.stats.reset();
        }
        call.out().ok();
    }

    private void rewrite(Call call) {
        if (instance.config.file() == null) {
            call.fail("ERR The server is running without a config file");
            return;
        }
        if (instance.config.group().isNode() && call.session().isSentinel()) {
            call.out().ok(); // a node takes its role from its group, so the user's file needs no change
            return;
        }
        if (call.mayBlock()) {
            DeferredCall reply = call.defer(DeferredCall.Work.ADMIN_IN_ANY_ROLE);
            saver.saveInBackground(reason -> reply.finish(rewritten(reason)));
            return;
        }
        String error = rewritten(saver.save(false));
        if (error == null) {
            call.out().ok();
        } else {
            call.fail(error);
        }
    }

    /** Logs the outcome of a rewrite, and returns its error reply or null. */
    private @Nullable String rewritten(@Nullable String reason) {
        instance.log.log(
                System.Logger.Level.WARNING,
                reason == null ? "CONFIG REWRITE executed with success." : "CONFIG REWRITE failed: " + reason);
        return reason == null ? null : "ERR Rewriting config file: " + reason;
    }
}
