package dev.vedette.sentinel;

import dev.vedette.acl.Acl;
import dev.vedette.acl.ManagedUsers;
import dev.vedette.net.HostPort;
import dev.vedette.sentinel.decide.Address;
import dev.vedette.sentinel.decide.Effect;
import dev.vedette.sentinel.decide.Event;
import dev.vedette.sentinel.decide.Event.Setting;
import dev.vedette.sentinel.decide.KnownSentinel;
import dev.vedette.sentinel.decide.Master;
import dev.vedette.sentinel.decide.Replica;
import dev.vedette.sentinel.quorum.QuorumGroups;
import dev.vedette.sentinel.serve.SentinelAccess;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** Lets a node manage its own sentinel, without a connection or a password. Thread-safe. */
@ApiStatus.Internal
public final class SentinelControl {

    /**
     * One master's group, as this sentinel knows it.
     *
     * @param sentinels the other sentinels, by run ID
     * @param definitions those of the Raft map, or null without a map
     */
    public record Group(
            String ownId,
            Map<String, HostPort> sentinels,
            @Nullable Map<String, String> definitions) {}

    private final Context context;
    private final RuntimeState runtime;
    private final Decider decider;
    private final QuorumGroups quorum;
    private final Acl acl;

    SentinelControl(Context context, RuntimeState runtime, Decider decider, QuorumGroups quorum, Acl acl) {
        this.context = context;
        this.runtime = runtime;
        this.decider = decider;
        this.quorum = quorum;
        this.acl = acl;
    }

    public Future<Group> group(String name) {
        return withMaster(name, master -> {
            Map<String, HostPort> sentinels = new HashMap<>();
            master.sentinels().forEach(sentinel -> sentinels.put(sentinel.runId(), hostPort(sentinel.address())));
            return Future.succeededFuture(new Group(runtime.state().myId(), sentinels, quorum.definitions(master)));
        });
    }

    /** Returns whether the master's group needs this sentinel as a voter, and has not added it yet. */
    public Future<Boolean> awaitsVote(String name) {
        return withMaster(
                name, master -> Future.succeededFuture(quorum.status(master).awaitsVote()));
    }

    /** Commits the changed definitions, unless one of the expected ones differs. */
    public Future<Void> define(String name, Map<String, String> expected, Map<String, String> changed) {
        return withMaster(
                name, master -> quorum.define(master, expected, changed).mapEmpty());
    }

    /** See {@link Acl#manage}. */
    public Future<List<String>> manage(ManagedUsers users) {
        return onLoop(() -> Future.succeededFuture(acl.manage(users)));
    }

    /** Sets the credentials for the master's servers and for the other sentinels. */
    public Future<Void> logInAs(String name, String user, String password) {
        return withMaster(name, master -> {
            if (user.equals(master.settings().authUser())
                    && password.equals(master.settings().authPass())) {
                return Future.succeededFuture();
            }
            runtime.use(runtime.settings().with("sentinel-user", user).with("sentinel-pass", password));
            decider.submit(Event.PeerCredentialsChanged::new);
            List<Setting> login = List.of(new Setting.AuthUser(user), new Setting.AuthPass(password));
            return ask((at, id) -> new Event.SetOptions(at, id, name, login));
        });
    }

    /**
     * Forgets a removed host: its voter and its place in the map, and then its sentinel and its server. Fails while it runs.
     * Does nothing once another sentinel has its address.
     */
    public Future<Void> forgetHost(String name, String sentinelId, HostPort sentinel, HostPort server) {
        return withMaster(name, master -> {
            Address monitored = monitored(master, server);
            if (!master.sentinels().has(sentinelId) && (monitored == null || hasSentinelAt(master, sentinel))) {
                return Future.succeededFuture();
            }
            Future<?> unlisted = quorum.definitions(master) == null
                    ? Future.succeededFuture()
                    : quorum.forgetHost(master, sentinel, server);
            return unlisted.compose(_ -> ask((at, id) -> new Event.HostRemoved(at, id, name, sentinelId, monitored)));
        });
    }

    /** Passes the Raft leadership to another voter, if this sentinel has it. */
    public Future<Void> resign() {
        return onLoop(quorum::resign);
    }

    private static @Nullable Address monitored(Master master, HostPort server) {
        List<Address> servers = new ArrayList<>(List.of(master.node().address()));
        for (Replica replica : master.replicas()) {
            servers.add(replica.address());
        }
        return servers.stream()
                .filter(each -> server.matches(hostPort(each)))
                .findAny()
                .orElse(null);
    }

    private static boolean hasSentinelAt(Master master, HostPort address) {
        for (KnownSentinel sentinel : master.sentinels()) {
            if (address.matches(hostPort(sentinel.address()))) {
                return true;
            }
        }
        return false;
    }

    private static HostPort hostPort(Address address) {
        return new HostPort(address.host(), address.port());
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
