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
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Group;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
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
    private volatile @Nullable StoreVerticle server;
    private volatile @Nullable Forwarder forwarder;

    // The values that each part has.
    private volatile Map<String, String> sentinelUsers = Map.of();
    private volatile Map<String, String> serverUsers = Map.of();

    /** Null while only some of them may have been applied. */
    private volatile @Nullable Map<String, String> serverDirectives;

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

    void attach(Forwarder opened) {
        forwarder = opened;
    }

    /** Gives a server the group's users before its first client connects. It must have been created with these directives. */
    void attach(StoreVerticle created, Group group, Map<String, String> directives) {
        created.startWith(
                new ManagedUsers(access.memberPasswords(), group.settings().users()));
        serverUsers = group.settings().users();
        serverDirectives = directives;
        server = created;
    }

    /** Returns null on a witness, and until the server starts. Thread-safe. */
    @Nullable
    StoreVerticle server() {
        return server;
    }

    /** Returns the directives that the group lays over the server's own. Thread-safe. */
    Map<String, String> directives(Group group, Group.Settings settings) {
        Map<String, String> values = durability.fixed(files.owner(), group);
        values.putAll(settings.directives());
        values.remove(Group.WRITE_QUORUM); // the server takes it from the map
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
    }

    @Override
    public boolean isInUse() {
        StoreVerticle store = server;
        return store != null && store.isDataInUse();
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
        Future<?> recorded = files.needsRecord(group)
                ? loop.executeBlocking(() -> files.record(group), false)
                : Future.succeededFuture();
        return onLoop(Future.join(secret, recorded, applyToSentinel(group), applyUsers(group), applyDirectives(group))
                .timeout(STEP_SECONDS, TimeUnit.SECONDS)
                .mapEmpty());
    }

    /** Returns a future with the same outcome that completes on the sentinel's event loop. */
    <T> Future<T> onLoop(Future<T> elsewhere) {
        Promise<T> result = VertxInternals.promise(loop);
        elsewhere.onComplete(result);
        return result.future();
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

    private Future<?> applyUsers(Group group) {
        StoreVerticle store = server;
        Map<String, String> users = group.settings().users();
        ManagedUsers changes = changes(serverUsers, users);
        return store == null || changes.rules().isEmpty()
                ? Future.succeededFuture()
                : store.withUsers(acl -> acl.manage(changes))
                        .compose(NodeParts::unlessErrors)
                        .map(_ -> serverUsers = users);
    }

    private static ManagedUsers changes(Map<String, String> before, Map<String, String> after) {
        Map<String, String> changed = new HashMap<>(after);
        changed.entrySet().removeAll(before.entrySet());
        return new ManagedUsers(List.of(), changed);
    }

    private Future<?> applyDirectives(Group group) {
        StoreVerticle store = server;
        Map<String, String> values = directives(group, group.settings());
        if (store == null || values.equals(serverDirectives)) {
            return Future.succeededFuture();
        }
        serverDirectives = null;
        return store.withConfig((config, loading) -> config.group().derive(values, loading))
                .compose(NodeParts::unlessErrors)
                .map(_ -> serverDirectives = values);
    }

    private static Future<Void> unlessErrors(List<String> errors) {
        return errors.isEmpty() ? Future.succeededFuture() : Future.failedFuture(String.join("; ", errors));
    }
}
