package dev.vedette.sentinel;

import dev.vedette.acl.Acl;
import dev.vedette.acl.ManagedUsers;
import dev.vedette.controller.group.GroupMap;
import dev.vedette.controller.hosts.Host;
import dev.vedette.controller.hosts.ShardedGroupMode;
import dev.vedette.sentinel.config.SentinelSettings;
import dev.vedette.sentinel.decide.Effect;
import dev.vedette.sentinel.decide.Event;
import dev.vedette.sentinel.decide.Event.Setting;
import dev.vedette.sentinel.decide.Master;
import dev.vedette.sentinel.quorum.QuorumGroups;
import dev.vedette.sentinel.serve.SentinelAccess;
import dev.vedette.sentinel.serve.SentinelServer;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/** Lets a node manage its own sentinel, without a connection or a password. Thread-safe. */
@ApiStatus.Internal
public final class SentinelControl {

    private final Context context;
    private final RuntimeState runtime;
    private final Decider decider;
    private final QuorumGroups quorum;
    private final SentinelServer server;

    SentinelControl(
            Context context, RuntimeState runtime, Decider decider, QuorumGroups quorum, SentinelServer server) {
        this.context = context;
        this.runtime = runtime;
        this.decider = decider;
        this.quorum = quorum;
        this.server = server;
    }

    /** The port separates sentinels that share a directory. */
    static Path voterDirectory(Path directory, int port) {
        return directory.resolve("quorum-" + port);
    }

    /** Returns the file in which a sentinel with this directory and port stores a master's maps. */
    public static Path mapFile(Path directory, int port, String name) {
        return QuorumGroups.mapFile(voterDirectory(directory, port), name);
    }

    /**
     * Subscribes a node to its group. Call it on the sentinel's event loop, once the sentinel monitors the master.
     *
     * @param earlyVerdicts false if the command line sets {@code down-after-milliseconds}
     */
    public GroupMap subscribe(String name, GroupMap.Subscriber node, boolean earlyVerdicts) {
        return quorum.subscribe(Objects.requireNonNull(runtime.state().masters().get(name), name), node, earlyVerdicts);
    }

    /** See {@link QuorumGroups#host}. Call it on the sentinel's event loop. */
    public ShardedGroupMode host(Host host, GroupMap.Subscriber node, Supplier<List<String>> serverLogin) {
        return quorum.host(host, node, serverLogin);
    }

    /** Returns whether the master's group needs this sentinel as a voter, and has not added it yet. */
    public Future<Boolean> awaitsVote(String name) {
        return withMaster(
                name, master -> Future.succeededFuture(quorum.status(master).awaitsVote()));
    }

    /** Returns whether the group is healthy and unused, so that periodic checks can run rarely. */
    public boolean isResting() {
        return runtime.isResting();
    }

    /** Returns the sections of INFO that describe the monitored masters, their voters and the node. */
    public Future<String> mastersInfo() {
        return onLoop(() -> Future.succeededFuture(server.mastersInfo()));
    }

    /** See {@link Acl#manage}. */
    public Future<List<String>> manage(ManagedUsers users) {
        return onLoop(() -> Future.succeededFuture(server.acl().manage(users)));
    }

    /** Sets the credentials for the other sentinels, and for the master's servers if this sentinel monitors it. */
    public Future<Void> logInAs(String name, String user, String password) {
        return onLoop(() -> {
            SentinelSettings settings =
                    runtime.settings().with("sentinel-user", user).with("sentinel-pass", password);
            if (!settings.equals(runtime.settings())) {
                runtime.use(settings);
                decider.submit(Event.PeerCredentialsChanged::new);
            }
            Master master = runtime.state().masters().get(name);
            if (master == null
                    || (user.equals(master.settings().authUser())
                            && password.equals(master.settings().authPass()))) {
                return Future.succeededFuture();
            }
            List<Setting> login = List.of(new Setting.AuthUser(user), new Setting.AuthPass(password));
            return ask((at, id) -> new Event.SetOptions(at, id, name, login));
        });
    }

    /** Passes the Raft leadership to another voter, if this sentinel has it. */
    public Future<Void> resign() {
        return onLoop(quorum::resign);
    }

    private Future<Void> ask(SentinelAccess.Request request) {
        return Future.future(result -> decider.ask(request, effect -> {
            if (effect instanceof Effect.Reply reply && reply.outcome() instanceof Effect.Outcome.Failed failed) {
                result.fail(failed.text());
            } else {
                result.complete();
            }
        }));
    }

    private <T> Future<T> withMaster(String name, Function<Master, Future<T>> action) {
        return onLoop(() -> {
            Master master = runtime.state().masters().get(name);
            return master == null
                    ? Future.failedFuture("This node's sentinel does not monitor " + name)
                    : action.apply(master);
        });
    }

    private <T> Future<T> onLoop(Supplier<Future<T>> action) {
        return Future.future(result -> context.runOnContext(
                _ -> Future.succeededFuture().compose(_ -> action.get()).onComplete(result)));
    }
}
