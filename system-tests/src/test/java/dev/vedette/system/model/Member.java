package dev.vedette.system.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.store.DataNotLoadedException;
import dev.vedette.syntax.ByteText;
import dev.vedette.testkit.Eventually;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One server together with the model of its memory and files. Where the manual allows several outcomes, such as for the AOF of
 * a killed replica, the model lists them all and the next start must produce one of them.
 */
final class Member {

    /** A copy of a data directory, with the model of its content. */
    record Backup(DirectoryImage image, List<History> aof, List<History> dump, boolean appendOnly) {}

    private static final String GARBAGE = "not an RDB file";

    final String name;
    final Host host;
    final Server server;
    private final Settings settings;
    private final Consumer<String> transcript;

    private boolean appendOnly = true;
    private History data = History.EMPTY;
    /** How many writes of {@link #data} are certainly in the AOF, while it is on. */
    private int logged;
    /** The possible contents of the AOF while it is not being written. Empty if there is no AOF. */
    private List<History> aof = List.of();
    /** The possible contents of dump.rdb. A missing dump counts as an empty one. */
    private List<History> dump = List.of(History.EMPTY);

    private List<Path> leftovers = List.of();

    Member(String name, Host host, Server server, Settings settings, Consumer<String> transcript) {
        this.name = name;
        this.host = host;
        this.server = server;
        this.settings = settings;
        this.transcript = transcript;
    }

    private void note(String action) {
        transcript.accept("  " + name + ": " + action);
    }

    boolean isRunning() {
        return server.isRunning();
    }

    boolean isAppendOnly() {
        return appendOnly;
    }

    Client client() {
        return server.client();
    }

    History data() {
        return data;
    }

    /** Runs a command that does not change the model. */
    void run(String command) throws IOException {
        note(command);
        client().run(command);
    }

    // ------------------------------------------------------------------ starting and stopping

    /**
     * Starts the server, as a replica if a master is given.
     *
     * @return the datasets that it may have loaded
     */
    List<History> start(@Nullable Member master) throws Exception {
        note("start as " + (master == null ? "master" : "replica of " + master.name) + ", appendonly " + appendOnly);
        List<String> directives = new ArrayList<>(settings.directives());
        directives.add("appendonly " + (appendOnly ? "yes" : "no"));
        if (master != null) {
            directives.add("replicaof 127.0.0.1 " + master.host.port());
        }
        boolean loadsAof = appendOnly && !aof.isEmpty();
        if (!loadsAof && Files.exists(dumpFile()) && Files.size(dumpFile()) == GARBAGE.length()) {
            assertRefusesToStart(directives);
            Files.delete(dumpFile());
        }
        leftovers = temporaryDumps();
        server.start(directives);
        client().run("DEBUG SET-ACTIVE-EXPIRE " + (settings.activeExpiry() ? 1 : 0));
        List<History> loaded = loadsAof ? aof : dump;
        aof = appendOnly ? loaded : aof;
        return loaded;
    }

    private void assertRefusesToStart(List<String> directives) {
        DirectoryImage before = DirectoryImage.of(server.directory());
        Throwable failure = assertThrows(ExecutionException.class, () -> server.start(directives));
        assertTrue(failure.getCause() instanceof DataNotLoadedException, failure::toString);
        assertEquals(before, DirectoryImage.of(server.directory()), "a failed start must change no file");
    }

    /** Asserts that the server has loaded one of the given datasets, and continues with that one. */
    void assertLoaded(List<History> allowed) throws IOException {
        Dataset actual = client().dataset();
        data = allowed.stream()
                .filter(history -> history.dataset().equals(actual))
                .findFirst()
                .orElseThrow(() -> new AssertionError(name + " loaded\n  " + actual + "\ninstead of one of "
                        + allowed.stream().map(one -> "\n  " + one.dataset()).toList()));
        logged = data.size();
    }

    void stop(boolean saveDump) throws Exception {
        note(saveDump ? "save and stop" : "stop");
        aof = appendOnly ? List.of(data) : aof;
        dump = saveDump ? List.of(data) : dump;
        server.stop(saveDump);
    }

    void kill() throws Exception {
        note("kill");
        aof = currentAof();
        server.kill();
    }

    /** Kills a replica that has just started, and so may be at any stage of syncing with a master that has {@code theirs}. */
    void killWhileSyncing(History theirs) throws Exception {
        note("kill");
        aof = appendOnly ? concat(theirs.prefixes(0), aof) : aof;
        dump = concat(List.of(theirs), dump);
        server.kill();
    }

    private List<History> currentAof() {
        return isRunning() && appendOnly ? data.prefixes(logged) : aof;
    }

    private static List<History> concat(List<History> first, List<History> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    // ------------------------------------------------------------------ data

    /** Sends a write that must be acknowledged. */
    void write(Write write) throws IOException {
        note(write.toString());
        Reply reply = client().send(write);
        assertFalse(reply.isError() || reply.elements().stream().anyMatch(Reply::isError), reply::toString);
        data = data.plus(write);
        logged = data.size();
    }

    /** Sends a write that must fail because of the disk. The error specifies whether it was executed. */
    void writeInVain(Write write) throws IOException {
        note(write + ", expecting MISCONF");
        String reply = String.valueOf(client().send(write).text());
        assertTrue(reply.startsWith("MISCONF") && reply.contains(host.disk().toString()), "the reply was " + reply);
        if (reply.contains("The command was executed")) {
            data = data.plus(write);
        }
    }

    /** Records that this replica receives its master's writes. */
    void replicated(History theirs) {
        data = theirs;
    }

    /** Records that this replica has connected to a master. A full sync also replaces its dump. */
    void synced(History theirs) {
        data = theirs;
        logged = 0;
        dump = concat(List.of(theirs), dump);
    }

    void assertData() throws IOException {
        assertEquals(data.dataset(), client().dataset(), "the data of " + name);
    }

    // ------------------------------------------------------------------ files

    /** Waits until the AOF has a base and a received dump is in place. */
    void awaitFiles() {
        Eventually.holds(Group.LIMIT, name + " has finished its files", () -> {
            Map<String, String> info = client().info("persistence");
            for (String field : List.of("aof_rewrite_in_progress", "aof_rewrite_scheduled", "rdb_bgsave_in_progress")) {
                assertEquals("0", info.get(field), field);
            }
            assertTrue(leftovers.containsAll(temporaryDumps()));
        });
    }

    private List<Path> temporaryDumps() throws IOException {
        try (Stream<Path> files = Files.list(server.directory())) {
            return files.filter(file -> file.getFileName().toString().matches("temp-.*\\.rdb"))
                    .toList();
        }
    }

    /** Waits until the last write, a marker, is in the AOF. */
    void awaitLogged() {
        Eventually.holds(
                Group.LIMIT,
                name + " has logged its last write",
                () -> assertTrue(lastIncrement().contains(data.writes().getLast())));
        logged = data.size();
    }

    /** Sets {@code appendonly}, by CONFIG SET or for the next start. */
    void setAppendOnly(boolean on) throws IOException {
        if (isRunning()) {
            aof = currentAof();
            run("CONFIG SET appendonly " + (on ? "yes" : "no"));
        }
        appendOnly = on;
    }

    /** Starts a rewrite. With the AOF off, it replaces the files with the current dataset. */
    void rewriteAof() throws IOException {
        run("BGREWRITEAOF");
        aof = List.of(data);
    }

    void save(String command) throws IOException {
        run(command);
        dump = List.of(data);
        awaitFiles();
    }

    void deleteAof() throws IOException {
        note("delete appendonlydir");
        DirectoryImage.delete(aofDirectory());
        aof = List.of();
    }

    /** Overwrites dump.rdb in place, as {@code cp} does: with the backup's dump if it has one, and otherwise with garbage. */
    void overwriteDump(@Nullable Backup source) throws IOException {
        String content = source == null ? null : source.image().files().get(Path.of("dump.rdb"));
        note("overwrite dump.rdb with " + (content == null ? "garbage" : "that of a backup"));
        Files.write(dumpFile(), ByteText.bytes(content == null ? GARBAGE : content));
        dump = source == null || content == null ? List.of(History.EMPTY) : source.dump();
    }

    Backup copy() {
        note("copy the data directory");
        return new Backup(DirectoryImage.of(server.directory()), currentAof(), dump, appendOnly);
    }

    /** @param inPlace whether existing files keep their identity, as in the rollback of a disk snapshot */
    void restore(Backup backup, boolean inPlace) throws IOException {
        note("restore a backup" + (inPlace ? " in place" : ""));
        if (!inPlace) {
            DirectoryImage.delete(server.directory());
            Files.createDirectory(server.directory());
        }
        backup.image().writeTo(server.directory());
        aof = backup.aof();
        dump = backup.dump();
        appendOnly = backup.appendOnly();
    }

    /** Returns the markers that can be edited in the AOF. */
    List<Write> markersInAof() throws IOException {
        IncrementFile file = lastIncrement();
        return data.writes().stream()
                .filter(write -> write.isMarker() && file.contains(write))
                .toList();
    }

    /**
     * Cuts the AOF after the marker.
     *
     * @param tornBytes how much of the next command stays
     * @param recoverable whether the server may fetch the removed writes from its replicas
     */
    void truncateAof(Write marker, int tornBytes, boolean recoverable) throws IOException {
        note("truncate the AOF " + tornBytes + " bytes after " + marker);
        lastIncrement().truncateAfter(marker, tornBytes);
        List<History> longer = data.prefixes(data.writes().indexOf(marker) + 1);
        aof = recoverable ? longer : List.of(longer.getLast());
    }

    /** Replaces the marker in the AOF with any number of writes to the same database. */
    void editAof(Write marker, List<Write> replacement) throws IOException {
        note("replace " + marker + " with " + replacement + " in the AOF");
        lastIncrement().replace(marker, replacement);
        aof = aof.stream()
                .filter(history -> history.writes().contains(marker))
                .map(history -> {
                    int index = history.writes().indexOf(marker);
                    return history.replacing(index, index + 1, replacement);
                })
                .toList();
    }

    /** Appends a write to the AOF, as another program would. */
    void extendAof(Write write) throws IOException {
        note("append " + write + " to the AOF");
        lastIncrement().append(write);
        aof = aof.stream().map(history -> history.plus(write)).toList();
    }

    private IncrementFile lastIncrement() throws IOException {
        return IncrementFile.lastIn(aofDirectory());
    }

    private Path aofDirectory() {
        return server.directory().resolve("appendonlydir");
    }

    private Path dumpFile() {
        return server.directory().resolve("dump.rdb");
    }

    // ------------------------------------------------------------------ disk problems

    /** Fills the disk once the server is no longer about to free space. */
    void fillDisk() {
        note("fill the disk");
        Eventually.holds(Group.LIMIT, "the disk of " + name + " is full", () -> {
            host.free();
            assertFalse(Files.readString(aofDirectory().resolve("appendonly.aof.manifest"))
                    .contains(" type h"));
            host.fill();
            assertTrue(!Files.exists(temporaryManifest()) && host.isFull());
        });
    }

    /** Makes every replacement of the manifest fail, while appends still work. */
    void blockManifest() {
        note("block the manifest");
        Eventually.holds("the manifest is not being written", () -> Files.createDirectory(temporaryManifest()));
    }

    private Path temporaryManifest() {
        return aofDirectory().resolve("temp-appendonly.aof.manifest");
    }

    /** Undoes {@link #fillDisk} and {@link #blockManifest}. A running server must then recover automatically. */
    void repairDisk() throws IOException {
        note("repair the disk");
        if (!host.free()) {
            Files.delete(temporaryManifest());
        }
        if (isRunning()) {
            awaitWriteStatus("ok");
        }
    }

    void awaitWriteStatus(String status) {
        Eventually.holds(
                Group.LIMIT,
                "the AOF status of " + name + " is " + status,
                () -> assertEquals(status, client().info("persistence", "aof_last_write_status")));
    }
}
