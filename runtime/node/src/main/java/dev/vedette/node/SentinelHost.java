package dev.vedette.node;

import dev.vedette.acl.ManagedUsers;
import dev.vedette.commands.ReplyValues;
import dev.vedette.controller.Platform;
import dev.vedette.controller.group.GroupView;
import dev.vedette.controller.group.PeerStatus;
import dev.vedette.controller.node.DataSummary;
import dev.vedette.controller.node.DirectoryOwner;
import dev.vedette.controller.node.GroupFollower;
import dev.vedette.controller.node.GroupStart;
import dev.vedette.controller.node.Hello;
import dev.vedette.controller.node.Redirect;
import dev.vedette.controller.node.Refusal;
import dev.vedette.forward.Forwarder;
import dev.vedette.net.VertxInternals;
import dev.vedette.node.standby.SiteCommands;
import dev.vedette.sentinel.serve.HostProcess;
import dev.vedette.store.StoreVerticle;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.RandomId;
import dev.vedette.topology.MapJson;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.tls.Encryption;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The node as its sentinel sees it. An error of SENTINEL NODE that starts with REFUSED has changed nothing. REDIRECT names a host that can run the command. */
final class SentinelHost implements HostProcess {
    final GroupStart start;

    private final Hello.Configuration node;
    private final String masterName;
    private final NodeFiles files;
    private final NodeAccess access;
    private final Durability durability;
    private final GroupFollower follower;
    private final NodeParts parts;
    private final Forwarder forwarder;
    private final DataSummary data;
    private final String runId = RandomId.next();
    private volatile @Nullable NodeCommands commands;
    private volatile @Nullable SiteCommands siteCommands;

    SentinelHost(
            Platform platform,
            Hello.Configuration node,
            String masterName,
            NodeFiles files,
            NodeAccess access,
            Durability durability,
            GroupFollower follower,
            NodeParts parts,
            Forwarder forwarder,
            PeerExchange exchange,
            DataSummary data) {
        this.node = node;
        this.masterName = masterName;
        this.files = files;
        this.access = access;
        this.durability = durability;
        this.follower = follower;
        this.parts = parts;
        this.forwarder = forwarder;
        this.data = data;
        start = new GroupStart(
                platform, follower, host -> host.equals(node.member().host()) ? hello() : exchange.hello(host));
    }

    void serve(NodeCommands running, SiteCommands ofSite) {
        siteCommands = ofSite;
        commands = running;
    }

    private Hello.Configuration configuration() {
        DirectoryOwner owner = files.owner();
        return owner == null
                ? node
                : new Hello.Configuration(
                        node.member(),
                        node.peers(),
                        node.options(),
                        node.secretIds(),
                        durability.inForce(owner, follower.group()));
    }

    private Future<Hello> hello() {
        DirectoryOwner owner = files.owner();
        GroupView view = follower.view();
        if (owner != null && view == null) {
            return Future.failedFuture("starting"); // it must not pass for a node without a group
        }
        boolean founded = view != null && (view.hasMap() || (owner != null && owner.founded()));
        StoreVerticle server = parts.server();
        // With a map, the voters decide whether an empty master may serve.
        Future<Boolean> empty = server == null || founded
                ? Future.succeededFuture(server == null && data.isEmpty())
                : parts.onLoop(
                        DataProbe.isEmpty(server).timeout(1, TimeUnit.SECONDS).otherwise(false));
        return empty.map(isEmpty ->
                new Hello(configuration(), files.memberId(), runId, start.seen(), data, isEmpty, view, founded));
    }

    @Override
    public void calledBy(String name, PeerStatus sender) {
        if (name.equals(masterName) && files.owner() == null) {
            start.calledBy(sender);
        }
    }

    @Override
    public String info() {
        GroupView view = follower.view();
        NodeCommands running = commands;
        return "node_run_id:" + runId + "\r\nnode_group_id:" + follower.group().id() + "\r\n"
                + (view == null ? "" : FormerPeers.info(configuration(), view))
                + (running == null ? "" : running.info()) + forwarder.info();
    }

    @Override
    public ManagedUsers users() {
        return parts.sentinelUsers(follower.group());
    }

    @Override
    public @Nullable Encryption encryption() {
        return access.encryption();
    }

    @Override
    public Future<Reply> run(List<String> arguments) {
        Promise<Reply> reply = VertxInternals.promise(Objects.requireNonNull(Vertx.currentContext()));
        Future.succeededFuture(ByteText.lower(arguments.getFirst()))
                .compose(action -> run(action, arguments.subList(1, arguments.size())))
                .recover(failure -> switch (failure) {
                    case Refusal _ ->
                        Future.succeededFuture(ReplyValues.errorWithCode("REFUSED " + failure.getMessage()));
                    case Redirect _ ->
                        Future.succeededFuture(ReplyValues.errorWithCode("REDIRECT " + failure.getMessage()));
                    default -> Future.failedFuture(failure);
                })
                .onComplete(reply);
        return reply.future();
    }

    private Future<Reply> run(String action, List<String> arguments) {
        if (action.equals("hello")) {
            return hello().map(hello -> ReplyValues.text(MapJson.write(hello)))
                    .otherwise(ReplyValues.errorWithCode("TRYAGAIN starting"));
        }
        NodeCommands running = commands;
        if (running == null) {
            throw new Refusal("This node is starting. Try again, or use another node.");
        }
        Future<String> ofSite = Objects.requireNonNull(siteCommands).run(action, arguments);
        return ofSite != null ? ofSite.map(ReplyValues::text) : running.run(action, arguments);
    }
}
