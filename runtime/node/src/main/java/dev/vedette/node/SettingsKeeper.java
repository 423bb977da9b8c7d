package dev.vedette.node;

import dev.vedette.acl.ManagedUsers;
import dev.vedette.sentinel.SentinelControl;
import dev.vedette.server.HostedServer;
import dev.vedette.store.StoreVerticle;
import dev.vedette.store.config.ServerConfig;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds a node's copy of the {@link GroupSettings}, stores it, and applies it to the sentinel and the server. An entry is applied when it
 * changes and at each start, so ACL SETUSER and CONFIG SET last until then. Thread-safe.
 */
final class SettingsKeeper {

    private static final long STEP_SECONDS = 5;

    private final Vertx vertx;
    private final NodeFiles files;
    private final NodeAccess access;
    private final String masterName;
    private final System.Logger log;
    private volatile GroupSettings settings = GroupSettings.NONE;

    // The entries that each place has. Only the step in progress changes them.
    private volatile GroupSettings stored;
    private volatile GroupSettings atSentinel = GroupSettings.NONE;
    private volatile GroupSettings atServer = GroupSettings.NONE;

    private volatile @Nullable SentinelControl sentinel;
    private volatile @Nullable StoreVerticle server;
    private volatile @Nullable ServerConfig serverConfig;
    private volatile Future<?> writing = Future.succeededFuture();
    private volatile String lastProblem = "";
    private Future<Void> lastStep = Future.succeededFuture();

    /** Reads the node's file. */
    SettingsKeeper(Vertx vertx, NodeFiles files, NodeAccess access, String masterName, System.Logger log)
            throws IOException {
        this.vertx = vertx;
        this.files = files;
        this.access = access;
        this.masterName = masterName;
        this.log = log;
        stored = files.readSettings();
        take(stored);
    }

    GroupSettings settings() {
        return settings;
    }

    private synchronized void take(GroupSettings other) {
        settings = settings.merge(other);
        if (settings.sentinelsUser() != null) {
            access.useMemberLogin();
        }
    }

    /** Merges another copy. Completes once all entries are stored and applied; the next call repeats a step that has failed. */
    synchronized Future<Void> merge(GroupSettings other) {
        take(other);
        lastStep = lastStep.transform(_ -> Future.join(store(), applyToSentinel(), applyToServer()))
                .<Void>mapEmpty()
                .andThen(result ->
                        report(result.failed() ? String.valueOf(result.cause().getMessage()) : ""));
        return lastStep;
    }

    private void report(String problem) {
        if (!problem.isEmpty() && !problem.equals(lastProblem)) {
            log.log(Level.WARNING, "Cannot apply the group's settings: " + problem);
        }
        lastProblem = problem;
    }

    /** Returns the users of a sentinel that is starting. */
    ManagedUsers sentinelUsers() {
        return sentinelUsers(settings);
    }

    private ManagedUsers sentinelUsers(GroupSettings changed) {
        return new ManagedUsers(
                access.memberPasswords(), UserRules.ofSentinel(changed.users(), settings.sentinelsUser()));
    }

    /** Applies later changes to this sentinel. */
    void attach(SentinelControl started) {
        sentinel = started;
    }

    /** Puts the group's directives into a configuration that no server owns yet. */
    void configure(ServerConfig config) {
        configure(config, settings);
    }

    private void configure(ServerConfig config, GroupSettings current) {
        serverConfig = config;
        for (GroupSettings entry : current.split()) {
            try {
                List<String> pairs = directives(entry);
                report(pairs.isEmpty() ? "" : Objects.requireNonNullElse(config.set(pairs, false, false), ""));
            } catch (Refusal invalid) {
                report(String.valueOf(invalid.getMessage()));
            }
        }
    }

    /** Creates a server that has the group's users and directives before its first client connects, and receives later changes. */
    HostedServer attach(ServerConfig config, Supplier<HostedServer> create) {
        GroupSettings current = settings;
        configure(config, current);
        HostedServer node = create.get();
        node.store().startWith(new ManagedUsers(access.memberPasswords(), current.users()));
        atServer = current;
        server = node.store();
        return node;
    }

    /** Returns null on a witness, and until the server starts. */
    @Nullable
    StoreVerticle server() {
        return server;
    }

    /** Returns the arguments of CONFIG SET for one entry, and keeps them out of the host's file, where they would outlast {@code unset}. */
    private List<String> directives(GroupSettings entry) {
        List<String> pairs = new ArrayList<>();
        entry.directives().forEach((name, value) -> {
            pairs.addAll(List.of(GroupDirectives.check(name), value));
            // Without the line of appendonly, a restart after unset could load an outdated AOF or dump.
            if (!name.equals("appendonly")) {
                Objects.requireNonNull(serverConfig).leaveToGroup(name, value);
            }
        });
        if (entry.sentinelsUser() != null) {
            if (access.memberPasswords().isEmpty()) {
                throw new Refusal("this node needs the group's --cluster-secret-file");
            }
            pairs.addAll(List.of(
                    "masteruser",
                    ManagedUsers.MEMBER,
                    "masterauth",
                    access.memberPasswords().getFirst()));
        }
        return pairs;
    }

    /** A stalled disk fails the step, so that later changes still take effect. */
    private Future<?> store() {
        GroupSettings current = settings;
        if (current.equals(stored)) {
            return Future.succeededFuture();
        } else if (writing.isComplete()) {
            writing = vertx.executeBlocking(
                    () -> {
                        files.writeSettings(current);
                        stored = current;
                        return current;
                    },
                    false);
        }
        return writing.timeout(STEP_SECONDS, TimeUnit.SECONDS).compose(_ -> store());
    }

    private Future<?> applyToSentinel() {
        SentinelControl control = sentinel;
        GroupSettings current = settings;
        if (control == null || current.equals(atSentinel)) {
            return Future.succeededFuture();
        }
        return control.manage(sentinelUsers(current.without(atSentinel)))
                .compose(SettingsKeeper::unlessErrors)
                .compose(_ -> access.activeMemberLogin() == null
                        ? Future.<Void>succeededFuture()
                        : control.logInAs(
                                masterName,
                                ManagedUsers.MEMBER,
                                access.memberPasswords().getFirst()))
                .timeout(STEP_SECONDS, TimeUnit.SECONDS)
                .andThen(result -> atSentinel = result.succeeded() ? current : atSentinel);
    }

    /** An entry that this server refuses does not hold back the others. */
    private Future<?> applyToServer() {
        StoreVerticle store = server;
        if (store == null) {
            return Future.succeededFuture();
        }
        Future<?> all = Future.succeededFuture();
        for (GroupSettings entry : settings.without(atServer).split()) {
            Future<?> before = all;
            all = before.transform(_ -> apply(store, entry))
                    .map(_ -> atServer = atServer.merge(entry))
                    .compose(_ -> before);
        }
        return all;
    }

    private Future<Void> apply(StoreVerticle store, GroupSettings entry) {
        return store.withUsers(acl -> acl.manage(new ManagedUsers(List.of(), entry.users())))
                .compose(SettingsKeeper::unlessErrors)
                .compose(_ -> setConfig(store, directives(entry)))
                .timeout(STEP_SECONDS, TimeUnit.SECONDS);
    }

    /** Runs CONFIG SET, and fails with its error. */
    static Future<Void> setConfig(StoreVerticle store, List<String> pairs) {
        if (pairs.isEmpty()) {
            return Future.succeededFuture();
        }
        return store.administer(List.of(Stream.concat(Stream.of("CONFIG", "SET"), pairs.stream())
                        .toList()))
                .map(Buffer::toString)
                .compose(reply -> unlessErrors(
                        reply.startsWith("-") ? List.of(reply.substring(1).strip()) : List.of()));
    }

    private static Future<Void> unlessErrors(List<String> errors) {
        return errors.isEmpty() ? Future.succeededFuture() : Future.failedFuture(String.join("; ", errors));
    }
}
