package dev.vedette.console.observe;

import dev.vedette.bus.remote.MemberBus;
import dev.vedette.console.settings.NodeLogin;
import dev.vedette.health.view.NodeView;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.bus.NodeAddresses;
import dev.vedette.wire.bus.NodeCommand;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespDecoder;
import dev.vedette.wire.resp.RespFormatException;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;

/** Runs commands on nodes: over the event bus for Hazelcast cluster members, and over RESP for polled nodes. */
public final class NodeCalls {

    private final MemberBus bus;
    private final NodePoller poller;
    private final int timeoutMillis;

    public NodeCalls(MemberBus bus, NodePoller poller, int timeoutMillis) {
        this.bus = bus;
        this.poller = poller;
        this.timeoutMillis = timeoutMillis;
    }

    /** Runs a command. An error reply is returned and does not fail the future. */
    public Future<Reply> run(NodeView node, List<String> arguments, NodeLogin login) {
        if (node.via() == NodeView.Via.POLL) {
            return poller.run(node.address(), arguments, login);
        }
        return bus.ask(
                        new NodeAddresses(node.address()).command(),
                        new NodeCommand(arguments, ByteText.decode(login.user()), ByteText.decode(login.password())),
                        timeoutMillis)
                .compose(NodeCalls::whole);
    }

    /** Like {@link #run}, for a quick read-only command. Reuses the polling connection. */
    public Future<Reply> query(NodeView node, List<String> arguments, NodeLogin login) {
        return node.via() == NodeView.Via.POLL ? poller.query(node.address(), arguments) : run(node, arguments, login);
    }

    /** Decodes exactly one RESP reply. */
    private static Future<Reply> whole(Buffer raw) {
        RespDecoder decoder = new RespDecoder(NodeConnector.LIMITS.bulkBytes(), NodeConnector.LIMITS.elements());
        decoder.feed(raw);
        try {
            Reply reply = decoder.next();
            return reply == null ? Future.failedFuture("the reply is truncated") : Future.succeededFuture(reply);
        } catch (RespFormatException notResp) {
            return Future.failedFuture(notResp);
        }
    }
}
