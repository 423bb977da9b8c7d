package dev.vedette.system.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/** Performs a random sequence of actions on a group. Each action starts and ends with a settled group and working disks. */
final class Operator {

    private static final int ACTIONS = 6;

    private interface Step {
        void run() throws Exception;
    }

    private record Action(String name, int weight, Step step) {}

    private final Group group;
    private final Settings settings;
    private final Random random;
    private final Consumer<String> transcript;
    private final List<Member.Backup> backups = new ArrayList<>();
    private int markerAmount = 100_000;

    Operator(Group group, Settings settings, Random random, Consumer<String> transcript) {
        this.group = group;
        this.settings = settings;
        this.random = random;
        this.transcript = transcript;
    }

    void run() throws Exception {
        List<Action> actions = List.of(
                        new Action("stop or start a server", 4, this::stopOrStart),
                        new Action("plain restart", 3, this::plainRestart),
                        new Action("kill a syncing replica", 1, this::killSyncingReplica),
                        new Action("promote", 3, this::promote),
                        new Action("promote and revert", 1, this::promoteAndRevert),
                        new Action("save or rewrite", 2, this::saveOrRewrite),
                        new Action("toggle appendonly", 2, this::toggleAppendOnly),
                        new Action("start from a dump", 2, this::startFromDump),
                        new Action("overwrite a dump", 1, () -> overwriteDump(any(group.members()))),
                        new Action(
                                "copy",
                                2,
                                () -> backups.add(any(group.members()).copy())),
                        new Action("restore", 3, this::restore),
                        new Action("change an AOF", 4, this::changeAof),
                        new Action("fill a disk", 1, this::fillDisk),
                        new Action("promote on a failing disk", 2, this::promoteOnFailingDisk))
                .stream()
                .flatMap(action -> Collections.nCopies(action.weight(), action).stream())
                .toList();
        startAll();
        for (int i = 0; i < ACTIONS; i++) {
            if (group.master().isRunning() && random.nextInt(4) > 0) {
                write();
                group.settle();
            }
            Action action = any(actions);
            transcript.accept(action.name());
            action.step().run();
            group.settle();
        }
        transcript.accept("final check");
        startAll();
        write();
        group.settle();
        group.assertEqualDigests();
        // Killing everything shows whether the files are as good as the memory.
        for (Member member : shuffled(group.members())) {
            group.kill(member);
        }
        group.follow(any(group.members()));
        startAll();
        group.assertEqualDigests();
    }

    // ------------------------------------------------------------------ building blocks

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private <T> List<T> shuffled(List<T> items) {
        List<T> result = new ArrayList<>(items);
        Collections.shuffle(result, random);
        return result;
    }

    /** Returns the master half of the time, and otherwise any server. */
    private Member anyServer() {
        return random.nextBoolean() ? group.master() : any(group.members());
    }

    /** Sends a few random writes and a marker to the master. */
    private void write() throws IOException {
        for (int i = random.nextInt(6); i > 0; i--) {
            group.write(Write.random(random));
        }
        group.write(marker());
    }

    private Write marker() {
        return Write.marker(random, ++markerAmount);
    }

    private void ensureRunning(Member member) throws Exception {
        if (!member.isRunning()) {
            group.start(member);
        }
    }

    private void startAll() throws Exception {
        for (Member member : shuffled(group.members())) {
            ensureRunning(member);
        }
    }

    /** Starts the master and the given server, and turns on that server's AOF. */
    private void ensureLogging(Member member) throws Exception {
        ensureRunning(group.master());
        ensureRunning(member);
        if (!member.isAppendOnly()) {
            member.setAppendOnly(true);
            group.settle();
        }
    }

    private Member anyReplica() {
        return any(group.members().stream()
                .filter(member -> member != group.master())
                .toList());
    }

    /** Stops or kills the server if it is running. */
    private void takeDown(Member member) throws Exception {
        int how = random.nextInt(4);
        if (member.isRunning() && how < 2) {
            group.kill(member);
        } else if (member.isRunning()) {
            group.stop(member, how == 2);
        }
    }

    // ------------------------------------------------------------------ actions

    private void stopOrStart() throws Exception {
        Member member = any(group.members());
        if (!member.isRunning()) {
            group.start(member);
            return;
        }
        if (group.master().isRunning()) {
            write();
        }
        takeDown(member);
    }

    /** Restarts some servers in any order. With the AOF on, that must cost no full sync. */
    private void plainRestart() throws Exception {
        startAll();
        List<Member> restarted = shuffled(group.members()).subList(0, 1 + random.nextInt(3));
        for (Member member : restarted) {
            ensureLogging(member);
        }
        write();
        group.settle();
        restarted.forEach(Member::awaitLogged);
        long fullSyncs = restarted.contains(group.master()) ? 0 : group.fullSyncs();
        if (restarted.size() == 1 && random.nextBoolean()) {
            restarted.getFirst().run("BGREWRITEAOF");
        }
        for (Member member : restarted) {
            if (group.master().isRunning()) {
                write();
            }
            takeDown(member);
        }
        startAll();
        assertEquals(fullSyncs, group.fullSyncs(), "full syncs after a plain restart");
    }

    private void killSyncingReplica() throws Exception {
        Member replica = anyReplica();
        takeDown(replica);
        ensureRunning(group.master());
        if (random.nextBoolean()) {
            replica.deleteAof();
        }
        write();
        replica.start(group.master());
        replica.killWhileSyncing(group.master().data());
    }

    private void promote() throws Exception {
        Member old = group.master();
        Member next = anyReplica();
        if (!next.isRunning()) {
            takeDown(old);
            group.follow(next);
            group.start(next);
        } else if (!old.isRunning()) {
            group.detach(next);
            group.follow(next);
        } else {
            write();
            switch (random.nextInt(3)) {
                case 0 -> group.failOver(next);
                case 1 -> {
                    group.kill(old);
                    group.detach(next);
                    group.follow(next);
                }
                default -> {
                    group.settle();
                    group.detach(next);
                    next.write(marker());
                    write(); // the old master's last writes are dropped
                    group.follow(next);
                }
            }
        }
    }

    /** Promotes a replica by mistake, and makes it a replica again before it takes a write. */
    private void promoteAndRevert() throws Exception {
        Member replica = anyReplica();
        ensureLogging(replica);
        Write before = marker();
        group.write(before);
        group.settle();
        group.detach(replica);
        replica.rewriteAof();
        replica.awaitFiles();
        group.write(new Write(before.database(), marker().commands())); // so the stream has no new SELECT
        group.follow(group.master());
    }

    private void saveOrRewrite() throws Exception {
        Member member = anyServer();
        ensureRunning(member);
        if (random.nextBoolean()) {
            member.save(random.nextBoolean() ? "SAVE" : "BGSAVE");
            return;
        }
        member.rewriteAof();
        if (group.master().isRunning() && member.isAppendOnly()) {
            write();
        }
    }

    private void toggleAppendOnly() throws Exception {
        Member member = anyServer();
        if (random.nextInt(3) == 0) {
            takeDown(member);
        }
        for (int i = random.nextInt(3); i >= 0; i--) {
            member.setAppendOnly(!member.isAppendOnly());
            if (group.master().isRunning()) {
                write();
            }
            group.settle();
        }
        ensureRunning(member);
    }

    /** Creates the first AOF from a dump that holds an expired key, and then recreates that key. */
    private void startFromDump() throws Exception {
        Member member = anyServer();
        ensureRunning(group.master());
        ensureRunning(member);
        int database = Write.database(random);
        group.write(Write.expiring(database, "c0"));
        group.stop(member, true);
        member.deleteAof();
        member.setAppendOnly(true);
        group.start(member);
        group.write(new Write(database, List.of("INCRBY c0 1")));
        group.settle();
        if (random.nextBoolean()) {
            overwriteDump(member);
        }
    }

    private void overwriteDump(Member member) throws IOException {
        member.overwriteDump(backups.isEmpty() || random.nextInt(3) == 0 ? null : any(backups));
    }

    /** Restores any earlier backup, or one that was taken just before the latest writes. */
    private void restore() throws Exception {
        Member member = anyServer();
        boolean fresh = backups.isEmpty() || random.nextBoolean();
        if (fresh) {
            ensureRunning(group.master());
            backups.add(member.copy());
            write();
        }
        takeDown(member);
        // The manual forbids aof-recover-tail after a rollback in place.
        member.restore(fresh ? backups.getLast() : any(backups), random.nextBoolean() && !settings.recoverTail());
        group.start(member);
    }

    private void changeAof() throws Exception {
        Member member = anyServer();
        ensureLogging(member);
        write();
        write();
        group.settle();
        member.awaitLogged();
        boolean killed = random.nextBoolean();
        if (killed) {
            group.kill(member);
        } else {
            group.stop(member, false);
        }
        List<Write> markers = member.markersInAof();
        Write marker = any(markers);
        switch (random.nextInt(6)) {
            case 0 -> member.editAof(marker, List.of(marker.altered()));
            case 1 ->
                member.editAof(markers.getLast(), List.of(markers.getLast().altered()));
            case 2 -> member.editAof(any(markers.subList(0, markers.size() - 1)), List.of());
            case 3 -> member.extendAof(marker());
            default ->
                member.truncateAof(
                        marker,
                        random.nextBoolean() ? 0 : random.nextInt(IncrementFile.COMMAND_BYTES_MIN),
                        killed && settings.recoverTail());
        }
        group.start(member);
    }

    private void fillDisk() throws Exception {
        Member member = anyServer();
        if (!member.host.canFill()) {
            transcript.accept("  skipped: no tmpfs");
            return;
        }
        ensureLogging(member);
        member.fillDisk();
        if (member == group.master()) {
            member.writeInVain(Write.large(random));
            member.writeInVain(marker());
        } else {
            group.write(Write.large(random));
            write();
            member.awaitWriteStatus("err");
        }
        if (random.nextInt(3) == 0) {
            member.rewriteAof();
        }
        group.settle();
        endDiskProblem(member);
    }

    /** Repairs the disk: while the server runs, while it is down, or after a master has restarted on it. */
    private void endDiskProblem(Member member) throws Exception {
        int when = random.nextInt(3);
        if (when > 0) {
            group.kill(member);
        }
        if (when == 2 && member == group.master()) {
            member.assertLoaded(member.start(null)); // replicas cannot connect before the repair
        }
        member.repairDisk();
        ensureRunning(member);
    }

    /** Promotes a replica that cannot store its new replication ID, while the old master still takes writes. */
    private void promoteOnFailingDisk() throws Exception {
        Member next = anyReplica();
        ensureLogging(next);
        if (random.nextInt(3) == 0 && next.host.canFill()) {
            next.fillDisk();
        } else {
            next.blockManifest();
        }
        group.detach(next);
        next.writeInVain(marker());
        write();
        if (random.nextInt(3) == 0) {
            next.repairDisk();
            group.follow(next);
            return;
        }
        group.kill(next);
        next.repairDisk();
        group.settle();
        if (random.nextBoolean()) {
            group.follow(next);
        }
        group.start(next);
    }
}
