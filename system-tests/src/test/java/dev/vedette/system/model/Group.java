package dev.vedette.system.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.testkit.Eventually;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A master and its replicas. Tracks which replicas are connected, and asserts that those have the master's data. */
final class Group {

    /** How long a server may take to reach an expected state. */
    static final Duration LIMIT = Duration.ofMinutes(1);

    private final List<Member> members;
    /** The replicas that have synced with the running master. */
    private final Set<Member> connected = new HashSet<>();

    private Member master;

    Group(List<Member> members) {
        this.members = members;
        this.master = members.getFirst();
    }

    List<Member> members() {
        return members;
    }

    /** Returns the server that the others follow. It may be stopped. */
    Member master() {
        return master;
    }

    List<Member> running() {
        return members.stream().filter(Member::isRunning).toList();
    }

    List<Member> runningReplicas() {
        return running().stream().filter(member -> member != master).toList();
    }

    /** Starts a server in its current role and checks its data. */
    void start(Member member) throws Exception {
        boolean syncsAtOnce = member != master && master.isRunning();
        List<History> allowed = member.start(member == master ? null : master);
        if (!syncsAtOnce) {
            member.assertLoaded(allowed);
        }
        settle();
    }

    void stop(Member member, boolean saveDump) throws Exception {
        if (member != master) {
            settle();
        }
        member.stop(saveDump);
        left(member);
    }

    /** Kills a server without waiting for replication. */
    void kill(Member member) throws Exception {
        member.kill();
        left(member);
    }

    /** When a master's process ends, its connected replicas must have every acknowledged write. */
    private void left(Member member) throws IOException {
        connected.remove(member);
        if (member == master) {
            for (Member replica : connected) {
                await(replica, "master_link_status", "down");
                replica.assertData();
            }
            connected.clear();
        }
    }

    /** Sends a write to the master without waiting for replication. */
    void write(Write write) throws IOException {
        master.write(write);
        connected.forEach(replica -> replica.replicated(master.data()));
    }

    /** Makes a running replica a second master, which the others do not follow. */
    void detach(Member replica) throws IOException {
        replica.run("REPLICAOF NO ONE");
        connected.remove(replica);
    }

    /** Swaps the roles of the master and a replica with FAILOVER. */
    void failOver(Member replica) throws IOException {
        master.run("FAILOVER TO 127.0.0.1 " + replica.host.port());
        await(replica, "role", "master");
        await(master, "master_failover_state", "no-failover");
        follow(replica);
    }

    /** Points all running servers to a new master, which is the current one, detached or stopped. */
    void follow(Member newMaster) throws IOException {
        master = newMaster;
        connected.clear();
        for (Member replica : runningReplicas()) {
            replica.run("REPLICAOF 127.0.0.1 " + master.host.port());
        }
        settle();
    }

    /** Waits until the replicas have caught up and no file is being rewritten, then checks the data of all servers. */
    void settle() throws IOException {
        if (master.isRunning()) {
            for (Member replica : runningReplicas()) {
                awaitCaughtUp(replica);
                if (connected.add(replica)) {
                    replica.synced(master.data());
                } else {
                    replica.replicated(master.data());
                }
            }
        }
        for (Member member : running()) {
            member.awaitFiles();
            member.assertData();
        }
    }

    private void awaitCaughtUp(Member replica) {
        Eventually.holds(LIMIT, replica.name + " has caught up with " + master.name, () -> {
            Map<String, String> ours = replica.client().info("replication");
            assertEquals("up", ours.get("master_link_status"));
            Map<String, String> theirs = master.client().info("replication");
            for (String field : List.of("master_replid", "master_repl_offset")) {
                assertEquals(theirs.get(field), ours.get(field), field);
            }
        });
    }

    private static void await(Member member, String field, String value) {
        Eventually.holds(
                LIMIT,
                member.name + " has " + field + ":" + value,
                () -> assertEquals(value, member.client().info("replication", field)));
    }

    /** Returns the number of full syncs that the master has served since its start. */
    long fullSyncs() throws IOException {
        return Long.parseLong(master.client().info("stats", "sync_full"));
    }

    /** Compares all servers by digest, which also covers expired keys and unused databases. */
    void assertEqualDigests() {
        Eventually.holds(LIMIT, "all digests are equal", () -> {
            Set<String> digests = new HashSet<>();
            for (Member member : members) {
                digests.add(String.valueOf(member.client().run("DEBUG DIGEST").text()));
            }
            assertTrue(digests.size() == 1, digests::toString);
        });
    }
}
