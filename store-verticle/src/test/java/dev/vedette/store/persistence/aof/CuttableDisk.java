package dev.vedette.store.persistence.aof;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * An in-memory disk that simulates power loss. As on a journaling file system, a prefix of each file's unsynced content
 * survives, and so does a prefix of the unsynced directory changes.
 */
final class CuttableDisk implements AofDisk {

    private static final class Content {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private int forced;

        void keep(int count) {
            byte[] all = bytes.toByteArray();
            bytes.reset();
            bytes.write(all, 0, count);
            forced = Math.min(forced, count);
        }
    }

    private final Random random;
    private final Map<String, Content> files = new HashMap<>();
    private Map<String, Content> forcedNames = new HashMap<>();
    /** The directory's state after each change that is not fsynced. */
    private final List<Map<String, Content>> unforcedNames = new ArrayList<>();

    /** The percentage of writes and fsyncs that fail. */
    int failing;

    private int generation;

    CuttableDisk(Random random) {
        this.random = random;
    }

    /** Simulates a power loss, which invalidates all open files. */
    void cut() {
        generation++;
        int kept = random.nextInt(unforcedNames.size() + 1);
        Map<String, Content> names = kept == 0 ? forcedNames : unforcedNames.get(kept - 1);
        files.clear();
        files.putAll(names);
        for (Content content : files.values()) {
            content.keep(content.forced + random.nextInt(content.bytes.size() - content.forced + 1));
            content.forced = content.bytes.size();
        }
        forcedNames = new HashMap<>(files);
        unforcedNames.clear();
    }

    private void namesChanged() {
        unforcedNames.add(new HashMap<>(files));
    }

    private void mayFail(String what) throws IOException {
        if (random.nextInt(100) < failing) {
            throw new IOException("cannot " + what);
        }
    }

    private Content file(String name) throws IOException {
        Content content = files.get(name);
        if (content == null) {
            throw new NoSuchFileException(name);
        }
        return content;
    }

    @Override
    public void createDirectory() {}

    @Override
    public boolean has(String name) {
        return files.containsKey(name);
    }

    @Override
    public long size(String name) throws IOException {
        return file(name).bytes.size();
    }

    @Override
    public byte[] read(String name) throws IOException {
        return file(name).bytes.toByteArray();
    }

    @Override
    public File open(String name, boolean fresh) throws IOException {
        mayFail("open " + name);
        if (fresh || !files.containsKey(name)) {
            files.put(name, new Content());
            namesChanged();
        }
        Content content = file(name);
        int opened = generation;
        return new File() {
            @Override
            public void append(ByteBuffer bytes) throws IOException {
                assertPowered();
                byte[] all = new byte[bytes.remaining()];
                bytes.get(all);
                boolean full = random.nextInt(100) < failing;
                content.bytes.write(all, 0, full ? all.length / 2 : all.length);
                if (full) {
                    throw new IOException("no room");
                }
            }

            @Override
            public void overwrite(ByteBuffer bytes) throws IOException {
                assertPowered();
                mayFail("overwrite");
                byte[] all = content.bytes.toByteArray();
                bytes.get(all, 0, bytes.remaining());
                content.bytes.reset();
                content.bytes.writeBytes(all);
            }

            @Override
            public void truncate(long bytes) throws IOException {
                assertPowered();
                mayFail("truncate");
                content.keep((int) bytes);
            }

            // A failed fsync loses the unwritten data, and the error is reported only once.
            @Override
            public void force() throws IOException {
                assertPowered();
                if (random.nextInt(100) < failing) {
                    byte[] all = content.bytes.toByteArray();
                    Arrays.fill(all, content.forced, all.length, (byte) 0);
                    content.bytes.reset();
                    content.bytes.write(all, 0, all.length);
                    throw new IOException("input/output error");
                }
                content.forced = content.bytes.size();
            }

            @Override
            public void close() {}

            private void assertPowered() {
                if (opened != generation) {
                    throw new IllegalStateException("written to after the cut");
                }
            }
        };
    }

    @Override
    public void rename(String from, String to) throws IOException {
        mayFail("rename " + from);
        files.put(to, file(from));
        files.remove(from);
        namesChanged();
    }

    @Override
    public void delete(String name) {
        if (files.remove(name) != null) {
            namesChanged();
        }
    }

    @Override
    public void forceDirectory() throws IOException {
        mayFail("force the folder");
        forcedNames = new HashMap<>(files);
        unforcedNames.clear();
    }

    @Override
    public String fileId(String name) {
        return name;
    }
}
