package dev.vedette.consensus;

import static java.util.Objects.requireNonNull;

import dev.vedette.controller.Voter;
import dev.vedette.controller.VoterStatus;
import dev.vedette.file.Fsync;
import dev.vedette.testkit.Eventually;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Endpoint;
import dev.vedette.topology.Founding;
import dev.vedette.topology.Leader;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.SlotSet;
import dev.vedette.topology.WriteQuorum;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;

/** Members in one JVM, connected by a carrier that can be partitioned. A member's name is its address. */
final class TestGroup implements AutoCloseable {

    static final String SHARD = "shard";

    private final Vertx vertx = Vertx.vertx();
    private final Context context = vertx.getOrCreateContext();
    private final Path home;
    private final Map<String, ConsensusMember> members = new ConcurrentHashMap<>();
    private final Map<String, ClusterMap> maps = new ConcurrentHashMap<>();
    private volatile Set<String> isolated = Set.of();
    private volatile long voteDelayMs;
    private volatile long replyDelayMs;
    private volatile DirectorySync.Call fsync = Fsync::path;
    private volatile String losesNextAppendReply = "";
    private volatile String getsShortAppend = "";

    TestGroup(Path home) {
        this.home = home;
    }

    static ClusterMap firstMap(String clusterId) {
        return ClusterMap.ofLoneNode(
                clusterId,
                SHARD,
                WriteQuorum.OFF,
                new Leader("node", "start", "copy"),
                new Endpoint("host", 1, 0, 0, ""),
                1);
    }

    /** Returns the other two of the members a, b and c. */
    static List<String> others(String name) {
        return Stream.of("a", "b", "c").filter(other -> !other.equals(name)).toList();
    }

    static MapChange addSlot(int slot) {
        return new MapChange.AddSlots(SHARD, SlotSet.of(slot, slot));
    }

    Path directory(String name) {
        return home.resolve(name);
    }

    void start(String... names) {
        for (String name : names) {

            Carrier carrier =
                    (to, request) -> deliver(name, to.address(), request).timeout(3, TimeUnit.SECONDS);
            ConsensusMember member =
                    new ConsensusMember(context, directory(name), 500, carrier, path -> fsync.fsync(path));
            member.setAddress(name);
            await(() -> member.open(() -> Optional.ofNullable(member.map()).ifPresent(map -> maps.put(name, map))));
            members.put(name, member);
        }
    }

    private Future<Buffer> deliver(String from, String to, Buffer request) {
        if (isolated.contains(from) != isolated.contains(to)) {
            return Promise.<Buffer>promise().future();
        }
        ConsensusMember target = members.get(to);
        if (target == null) {
            return Future.failedFuture("connection refused");
        }
        Envelope envelope = Envelope.decode(request);
        AppendEntriesRequestProto append = append(envelope);
        if (to.equals(getsShortAppend) && append.getEntriesCount() > 1) {
            getsShortAppend = "";
            var shortened = append.toBuilder().clearEntries().addEntries(append.getEntries(0));
            Buffer payload = Buffer.buffer(shortened.build().toByteArray());
            return target.receive(
                    new Envelope(envelope.kind(), envelope.toId(), envelope.groupId(), envelope.from(), payload)
                            .encode());
        }
        if (to.equals(losesNextAppendReply) && append.getEntriesCount() > 0) {
            losesNextAppendReply = "";
            return target.receive(request).compose(reply -> Future.failedFuture("connection reset"));
        }
        long delayMs = envelope.kind() == Envelope.Kind.REQUEST_VOTE ? voteDelayMs : replyDelayMs;
        return target.receive(request)
                .compose(reply -> delayMs == 0
                        ? Future.succeededFuture(reply)
                        : vertx.timer(delayMs).map(reply));
    }

    /** Returns the append in this request, or an empty append for another kind of request. */
    private static AppendEntriesRequestProto append(Envelope envelope) {
        try {
            return envelope.kind() == Envelope.Kind.APPEND_ENTRIES
                    ? AppendEntriesRequestProto.parseFrom(envelope.payload().getBytes())
                    : AppendEntriesRequestProto.getDefaultInstance();
        } catch (IOException malformed) {
            throw new UncheckedIOException(malformed);
        }
    }

    /** Ends the next batch for this member after its first entry, as if the others had been committed while it was built. */
    void shortenNextAppend(String name) {
        getsShortAppend = name;
    }

    void loseNextAppendReply(String name) {
        losesNextAppendReply = name;
    }

    /** Delays the reply to each vote and pre-vote, as an overloaded machine does. */
    void delayVotes(long millis) {
        voteDelayMs = millis;
    }

    /** Delays the replies to all requests but votes. */
    void delayReplies(long millis) {
        replyDelayMs = millis;
    }

    /** Replaces the fsync of each member's log directory. */
    void onDirectoryFsync(DirectorySync.Call call) {
        fsync = call;
    }

    void stop(String... names) {
        for (String name : names) {
            await(requireNonNull(members.remove(name))::close);
            maps.remove(name);
        }
    }

    /** Drops all requests between these members and the others. */
    void isolate(String... names) {
        isolated = Set.of(names);
    }

    Founding founding(ClusterMap map, String... names) {
        Map<String, String> voters = new HashMap<>();
        for (String name : names) {
            voters.put(self(name).id(), name);
        }
        return new Founding(voters, map);
    }

    /** Starts the members, founds a group of them and waits for its first leader. */
    Founding found(String... names) {
        start(names);
        Founding founding = founding(firstMap("cluster"), names);
        for (String name : names) {
            call(name, member -> member.found(founding));
        }
        awaitVoters(names[0], names);
        return founding;
    }

    /** Waits until one of the members leads, and returns its name. */
    String leader(String... names) {
        return Eventually.match(
                "a leader",
                () -> List.of(names).stream()
                        .filter(name -> status(name).role() == VoterStatus.Role.LEADER)
                        .findAny()
                        .orElse(""),
                name -> !name.isEmpty());
    }

    /** Commits a change through a member, however long the election takes. */
    void commit(String name, MapChange change) {
        Eventually.equal(
                "a commit through " + name,
                true,
                () -> call(name, member -> member.propose(change).map(true).otherwise(false)));
    }

    void awaitSlots(String name, SlotSet slots) {
        Eventually.equal(
                name + "'s slots",
                slots,
                () -> maps.containsKey(name) ? map(name).onlyShard().slots() : "no map");
    }

    void awaitVoters(String name, String... addresses) {
        Eventually.equal(
                name + "'s voters",
                List.of(addresses),
                () -> maps.containsKey(name) ? map(name).voters() : "no map");
    }

    /** Returns the last map that the member's listener has received. */
    ClusterMap map(String name) {
        return requireNonNull(maps.get(name));
    }

    Voter self(String name) {
        return call(name, member -> Future.succeededFuture(member.identity().voter()));
    }

    VoterStatus status(String name) {
        return call(name, member -> Future.succeededFuture(member.status()));
    }

    <T> T call(String name, Function<ConsensusMember, Future<T>> action) {
        return await(() -> action.apply(requireNonNull(members.get(name))));
    }

    private <T> T await(Supplier<Future<T>> action) {
        Promise<T> result = Promise.promise();
        context.runOnContext(v -> action.get().onComplete(result));
        return result.future().timeout(2, TimeUnit.MINUTES).await();
    }

    @Override
    public void close() {
        stop(members.keySet().toArray(String[]::new));
        vertx.close().await();
    }

    static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }
}
