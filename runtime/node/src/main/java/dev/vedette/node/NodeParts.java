package dev.vedette.node;

import dev.vedette.acl.ManagedUsers;
import dev.vedette.client.Endpoint;
import dev.vedette.client.Login;
import dev.vedette.controller.node.GroupFollower;
import dev.vedette.forward.Forwarder;
import dev.vedette.net.HostPort;
import dev.vedette.net.VertxInternals;
import dev.vedette.sentinel.SentinelControl;
import dev.vedette.store.StoreVerticle;
import dev.vedette.store.StreamAccess;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Group;
import dev.vedette.topology.Sharding;
import dev.vedette.topology.Site;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies the group to the parts of a node: the sentinel, the server, the master port and the Hazelcast member. A user or a directive is
 * applied when it changes and at each start, so ACL SETUSER and CONFIG SET last until then. The sentinel's event loop owns it.
 */
final class NodeParts implements GroupFollower.Parts {
    private static final long STEP_SECONDS = 5;

    private final Context loop;
    private final NodeFiles files;
    private final NodeAccess access;
    private final Durability durability;
    private final String masterName;
    private final Consumer<Group> others;

    private volatile @Nullable SentinelControl sentinel;
    private final List<Attached> servers = new CopyOnWriteArrayList<>();
    private volatile @Nullable Forwarder forwarder;
    private volatile Runnable onView = () -> {};

    // The values that each part has.
    private volatile Map<String, String> sentinelUsers = Map.of();

    /** One server, with the values that it has. */
    private static final class Attached {
        final StoreVerticle store;
        final UnaryOperator<Map<String, String>> adapt;
        volatile Map<String, String> users;
        /** Null while only some of them may have been applied. */
        volatile @Nullable Map<String, String> directives;

        Attached(
                StoreVerticle store,
                UnaryOperator<Map<String, String>> adapt,
                Map<String, String> users,
                Map<String, String> directives) {
            this.store = store;
            this.adapt = adapt;
            this.users = users;
            this.directives = directives;
        }
    }

    /** @param others receives each group, for the parts that cannot fail */
    NodeParts(
            Context loop,
            NodeFiles files,
            NodeAccess access,
            Durability durability,
            String masterName,
            Consumer<Group> others) {
        this.loop = loop;
        this.files = files;
        this.access = access;
        this.durability = durability;
        this.masterName = masterName;
        this.others = others;
    }

    /** Returns the users of a sentinel that is starting. */
    ManagedUsers sentinelUsers(Group group) {
        return new ManagedUsers(
                access.memberPasswords(),
                UserRules.ofSentinel(group.settings().users(), group.settings().sentinelsUser()));
    }

    void attach(SentinelControl started) {
        sentinel = started;
    }

    /** Sets the action that runs after each change of the voter's view. */
    void onView(Runnable action) {
        onView = action;
    }

    void attach(Forwarder opened) {
        forwarder = opened;
    }

    /**
     * Gives a server the group's users before its first client connects. It must have been created with these directives.
     *
     * @param adapt turns the group's directives into this server's
     */
    void attach(
            StoreVerticle created,
            Group group,
            Map<String, String> directives,
            UnaryOperator<Map<String, String>> adapt) {
        created.startWith(
                new ManagedUsers(access.memberPasswords(), group.settings().users()));
        servers.add(new Attached(created, adapt, group.settings().users(), directives));
    }

    void detach(StoreVerticle stopped) {
        servers.removeIf(server -> server.store.equals(stopped));
    }

    /** Returns the node's oldest server. Returns null on a witness, and until one starts. Thread-safe. */
    @Nullable
    StoreVerticle server() {
        return servers.stream().map(server -> server.store).findFirst().orElse(null);
    }

    /** Returns the servers that have been deployed. */
    List<StreamAccess> streamAccesses() {
        return servers.stream()
                .flatMap(server -> Stream.ofNullable(server.store.streamAccess()))
                .toList();
    }

    /** Returns the directives with which a server starts. It loads the files that its last run has written, so a new appendonly applies afterwards. */
    Map<String, String> startDirectives(Group group, boolean hasRunBefore) {
        Map<String, String> values = directives(group, group.settings());
        String former = directives(files.stored(), files.stored().settings()).get("appendonly");
        if (hasRunBefore && !Objects.equals(former, values.get("appendonly"))) {
            values.put(
                    "appendonly",
                    Objects.requireNonNullElse(former, durability.own().get("appendonly")));
        }
        return values;
    }

    /** Returns the directives that the group lays over the server's own. Thread-safe. */
    Map<String, String> directives(Group group, Group.Settings settings) {
        Map<String, String> values = durability.fixed(files.owner(), group);
        values.putAll(settings.directives());
        values.remove(Group.WRITE_QUORUM); // the server takes it from the map
        values.keySet().removeAll(List.of(Sharding.SHARDS, Site.STANDBY_OF, Group.BACKUP_TO, Group.BACKUP_RETENTION));
        if (settings.sentinelsUser() != null && !access.memberPasswords().isEmpty()) {
            values.put("masteruser", ManagedUsers.MEMBER);
            values.put("masterauth", access.memberPasswords().getFirst());
        }
        return values;
    }

    @Override
    public Group provisional(@Nullable ClusterMap map, Map<String, String> sentinels) {
        return files.provisional(map, sentinels);
    }

    @Override
    public void masterChanged(String master) {
        HostPort address = HostPort.parse(master);
        Optional.ofNullable(forwarder).ifPresent(port -> port.useMaster(Endpoint.of(address.host(), address.port())));
        onView.run();
    }

    @Override
    public boolean isInUse() {
        return servers.stream().anyMatch(server -> server.store.isDataInUse());
    }

    /** A part that fails or stalls does not hold back the others. */
    @Override
    public Future<Void> apply(Group group) {
        access.follow(group);
        others.accept(group);
        Future<?> secret = group.settings().sentinelsUser() != null
                        && access.memberPasswords().isEmpty()
                ? Future.failedFuture("this node needs the group's --cluster-secret-file")
                : Future.succeededFuture();
        Future<?> recorded = files.needsRecord(group) ? blocking(() -> files.record(group)) : Future.succeededFuture();
        List<Future<?>> steps = new ArrayList<>(List.of(secret, recorded, applyToSentinel(group)));
        servers.forEach(server -> steps.addAll(List.of(applyUsers(server, group), applyDirectives(server, group))));
        return onLoop(Future.join(steps).timeout(STEP_SECONDS, TimeUnit.SECONDS).mapEmpty());
    }

    /** Returns a future with the same outcome that completes on the sentinel's event loop. */
    <T> Future<T> onLoop(Future<T> elsewhere) {
        Promise<T> result = VertxInternals.promise(loop);
        elsewhere.onComplete(result);
        return result.future();
    }

    /** Runs a task on a worker thread. The result arrives on the sentinel's event loop. */
    <T> Future<T> blocking(Callable<T> task) {
        return loop.executeBlocking(task, false);
    }

    private Future<?> applyToSentinel(Group group) {
        SentinelControl control = sentinel;
        if (control == null) {
            return Future.succeededFuture();
        }
        Map<String, String> users = sentinelUsers(group).rules();
        Login member = access.activeMemberLogin();
        return control.manage(changes(sentinelUsers, users))
                .compose(NodeParts::unlessErrors)
                .map(_ -> sentinelUsers = users)
                .compose(_ -> member == null
                        ? Future.succeededFuture()
                        : control.logInAs(masterName, ManagedUsers.MEMBER, String.valueOf(member.password())));
    }

    private static Future<?> applyUsers(Attached server, Group group) {
        Map<String, String> users = group.settings().users();
        ManagedUsers changes = changes(server.users, users);
        return changes.rules().isEmpty()
                ? Future.succeededFuture()
                : server.store
                        .withUsers(acl -> acl.manage(changes))
                        .compose(NodeParts::unlessErrors)
                        .map(_ -> server.users = users);
    }

    private static ManagedUsers changes(Map<String, String> before, Map<String, String> after) {
        Map<String, String> changed = new HashMap<>(after);
        changed.entrySet().removeAll(before.entrySet());
        return new ManagedUsers(List.of(), changed);
    }

    private Future<?> applyDirectives(Attached server, Group group) {
        Map<String, String> values = server.adapt.apply(directives(group, group.settings()));
        if (values.equals(server.directives)) {
            return Future.succeededFuture();
        }
        server.directives = null;
        return server.store
                .withConfig((config, loading) -> config.group().derive(values, loading))
                .compose(NodeParts::unlessErrors)
                .map(_ -> server.directives = values);
    }

    private static Future<Void> unlessErrors(List<String> errors) {
        return errors.isEmpty() ? Future.succeededFuture() : Future.failedFuture(String.join("; ", errors));
    }
}
