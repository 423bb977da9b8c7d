package dev.vedette.sentinel.quorum;

import dev.vedette.consensus.ConsensusMember;
import dev.vedette.controller.group.GroupMap;
import dev.vedette.controller.hosts.Host;
import dev.vedette.controller.hosts.ShardedGroupMode;
import dev.vedette.net.HostPort;
import dev.vedette.sentinel.control.EventLoop;
import dev.vedette.sentinel.control.PeerChannel;
import dev.vedette.sentinel.control.RespTransport;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Connects the {@link ShardedGroupMode} of a sharded node to Ratis, and to its sentinel's carriers. That sentinel monitors no master. */
final class HostVoter implements RespTransport.Routes {
    private static final String RAFT = "raft:";

    final ShardedGroupMode mode;
    private final Supplier<List<String>> serverLogin;
    private final EventLoop loop;
    private final RespTransport transport;
    private final ConsensusMember member;

    HostVoter(
            Environment environment,
            Path directory,
            PeerChannel channel,
            Host host,
            GroupMap.Subscriber node,
            Supplier<List<String>> serverLogin) {
        this.serverLogin = serverLogin;
        String topic = RAFT + host.settings().name();
        loop = new EventLoop(environment.context());
        transport = new RespTransport(channel, this);
        member = new ConsensusMember(
                environment.context(),
                directory.resolve("raft"),
                environment.electionTimeoutMs(),
                (to, body) -> channel.request(HostPort.parse(to.address()), busName(to.address()), topic, body));
        mode = new ShardedGroupMode(
                loop.platform(environment.log()::log),
                member,
                transport,
                host,
                node,
                directory.resolve(QuorumGroup.FILE),
                System.currentTimeMillis());
    }

    Future<Buffer> receive(String topic, Buffer body) {
        return topic.startsWith(RAFT) ? member.receive(body) : transport.receive(topic, body, "");
    }

    /** Only the voters use the event bus, so that the other hosts need no connections to each other. */
    @Override
    public @Nullable String busName(String address) {
        return mode.controller.votes() ? mode.votingMemberAt(address) : null;
    }

    @Override
    public List<List<String>> login(HostPort server) {
        List<String> login = serverLogin.get();
        return login.isEmpty() ? List.of() : List.of(login);
    }

    @Override
    public String controlCommand(HostPort server, boolean hasLeader) {
        return "CONTROL";
    }

    Future<Void> resign() {
        return member.resign();
    }

    Future<Void> close() {
        loop.stop();
        return mode.controller.close();
    }
}
