package dev.vedette.consensus;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.vedette.file.AtomicFile;
import dev.vedette.file.FileErrors;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;

/**
 * Writes {@code raft-meta}, the term and the vote, in Ratis's format. Ratis's own writer renames its temporary file even after a failed
 * write, so a full disk would empty the file. Ratis has no API to replace that writer, and this class therefore sets a private field.
 * {@code DiskFaultsIT} fails if an upgrade breaks this.
 */
final class VoteFile implements RaftStorageMetadataFile {

    private static final Pattern TERM = Pattern.compile("(?m)^term=(\\d{1,18})\\R");
    private static final Pattern VOTED_FOR = Pattern.compile("(?m)^votedFor=[\\w-]*\\R");

    /** More terms than any group has had. At ten elections per second, they would take 13 years. */
    private static final long UNREACHED_TERMS = 1L << 32;

    private final Path file;
    private final UnaryOperator<IOException> stopVoter;
    private volatile RaftStorageMetadata stored;

    private VoteFile(RaftStorage storage, UnaryOperator<IOException> stopVoter) throws IOException {
        this.stopVoter = stopVoter;
        file = path(storage.getStorageDir().getRoot().toPath());
        stored = storage.getMetadataFile().getMetadata();
    }

    private static Path path(Path groupDirectory) {
        return groupDirectory.resolve("current/raft-meta");
    }

    /** @param stopVoter receives and returns the cause of a failed write, after which Ratis would go on with the unsaved term */
    @SuppressWarnings("unchecked")
    static void install(RaftStorage storage, UnaryOperator<IOException> stopVoter) throws IOException {
        try {
            var writer = (AtomicReference<RaftStorageMetadataFile>) field(field(storage, "metaFile"), "ref");
            writer.set(new VoteFile(storage, stopVoter));
        } catch (ReflectiveOperationException changed) {
            throw new IllegalStateException("unsupported version of Apache Ratis", changed);
        }
    }

    private static Object field(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }

    @Override
    public RaftStorageMetadata getMetadata() {
        return stored;
    }

    /** {@link DirectorySync} makes the result durable before another voter learns of it. */
    @Override
    public synchronized void persist(RaftStorageMetadata next) throws IOException {
        if (!next.equals(stored)) {
            try {
                AtomicFile.replace(
                        file, encode(next.getTerm(), next.getVotedFor().toString()));
            } catch (IOException unsaved) {
                throw stopVoter.apply(FileErrors.at(file, unsaved));
            }
            stored = next;
        }
    }

    private static byte[] encode(long term, String votedFor) {
        return ("term=" + term + "\nvotedFor=" + votedFor + "\n").getBytes(ISO_8859_1);
    }

    /**
     * Throws {@link DamagedFileException} unless the file has a vote that is as new as the log, or can be given one.
     *
     * <p>If a failed write has emptied the file, the log is intact, but the voter may have voted in terms after the log's last one. It
     * skips all of them, and so votes in none twice. Raising the term is always safe in Raft. The clock puts a later repair above an
     * earlier one of another voter, in whose terms this one may have voted too.
     *
     * @param mayBeEmptied whether Ratis's own writer may have been the last to write the file
     */
    static void verify(Path groupDirectory, long lastLogTerm, boolean mayBeEmptied) throws IOException {
        Path file = path(groupDirectory);
        if (!Files.exists(file)) {
            throw new DamagedFileException(file, "it is missing");
        }
        String text = Files.readString(file, ISO_8859_1);
        if (text.isEmpty() && mayBeEmptied) {
            AtomicFile.write(file, encode(lastLogTerm + UNREACHED_TERMS + System.currentTimeMillis(), ""));
            return;
        }
        Matcher term = TERM.matcher(text);
        if (!term.find() || !VOTED_FOR.matcher(text).find()) {
            throw new DamagedFileException(file, "it lacks the term or the vote");
        }
        if (Long.parseLong(term.group(1)) < lastLogTerm) {
            throw new DamagedFileException(file, "it is older than the log");
        }
    }
}
