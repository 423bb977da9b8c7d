package dev.vedette.tools.compare;

import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.disk.KeyIndex;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.rdb.RdbMeta;
import dev.vedette.wire.rdb.RdbReader;
import dev.vedette.wire.rdb.RdbSource;
import dev.vedette.wire.resp.HashSlot;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The keys of RDB files. The first lookup by name builds a {@link KeyIndex}, so memory does not grow with the number of keys. */
public final class FileKeys implements KeySource {

    /** A file, the slots whose keys are valid in it, and its name in messages. */
    public record Part(Path file, SlotSet slots, String location) {}

    /** Receives each key, while {@code parser} has its value. The address combines the file's number and an offset. */
    @FunctionalInterface
    private interface KeyReceiver {
        void accept(Parser parser, long address) throws ToolException, IOException;
    }

    private static final Pattern LIBRARY_NAME = Pattern.compile("(?i)name=[\"']?(\\w+)");

    private final List<Part> parts;
    private final IntUnaryOperator databases;
    private @Nullable Map<Integer, Long> counts;
    private List<Libraries> libraries = List.of();
    private @Nullable KeyIndex index;

    /** {@code databases} maps each database number of the files to the one that is compared. */
    public FileKeys(List<Part> parts, IntUnaryOperator databases) {
        this.parts = parts;
        this.databases = databases;
    }

    @Override
    public Map<Integer, Long> keyCounts() throws ToolException {
        if (counts == null) {
            forEachKey(() -> 0, (_, _) -> {});
        }
        return Objects.requireNonNull(counts);
    }

    @Override
    public List<Libraries> libraries() throws ToolException {
        keyCounts();
        return libraries;
    }

    @Override
    public void scan(IntPredicate selected, BatchReceiver receiver) throws ToolException {
        Batcher batcher = new Batcher(receiver);
        forEachKey(() -> batcher.horizonMillis, (parser, _) -> {
            if (selected.test(parser.database())) {
                batcher.add(parser);
            }
        });
        batcher.flush();
    }

    /** Also collects the key counts and the libraries. */
    private void forEachKey(LongSupplier horizonMillis, KeyReceiver receiver) throws ToolException {
        Map<Integer, Long> counted = new TreeMap<>();
        List<Libraries> found = new ArrayList<>();
        for (int number = 0; number < parts.size(); number++) {
            Part part = parts.get(number);
            Parser parser = new Parser();
            try (FileChannel file = FileChannel.open(part.file())) {
                RdbReader reader = new RdbReader(RdbSource.of(file));
                reader.next(parser);
                long offset = reader.position();
                while (parser.nextKey(reader, horizonMillis.getAsLong())) {
                    if (part.slots().contains(HashSlot.of(ByteText.bytes(parser.key)))) {
                        counted.merge(parser.database(), 1L, Long::sum);
                        receiver.accept(parser, offset * parts.size() + number);
                    }
                    offset = reader.position();
                }
            } catch (IOException failure) {
                throw ToolException.failed("cannot read " + part.file() + ", or index it in TMPDIR", failure);
            }
            found.add(new Libraries(part.location(), SlotSet.of(0, SlotSet.SLOTS - 1), parser.code));
        }
        counts = counted;
        libraries = found;
    }

    @Override
    public List<KeyState> read(int database, List<String> keys, long horizonMillis) throws ToolException {
        List<KeyState> states = new ArrayList<>();
        Parser parser = new Parser();
        for (String key : keys) {
            long address = addressOf(database, key);
            Path path = parts.get((int) (address % parts.size())).file();
            try (FileChannel file = FileChannel.open(path)) {
                boolean exists =
                        address > 0 && parser.nextKey(RdbReader.at(file, address / parts.size()), horizonMillis);
                states.add(exists ? parser.state(parser.expireAtMillis) : KeyState.MISSING);
            } catch (IOException failure) {
                throw ToolException.failed("cannot read " + path, failure);
            }
        }
        return states;
    }

    @Override
    public List<String> lacking(int database, List<String> keys) throws ToolException {
        List<String> lacking = new ArrayList<>();
        for (String key : keys) {
            if (addressOf(database, key) == 0) {
                lacking.add(key);
            }
        }
        return lacking;
    }

    private long addressOf(int database, String key) throws ToolException {
        try {
            if (index == null) {
                KeyIndex created = new KeyIndex(keyCount(_ -> true));
                index = created;
                forEachKey(() -> 0, (parser, address) -> created.put(parser.database(), parser.key, address));
            }
            return index.get(database, key);
        } catch (IOException failure) {
            throw ToolException.failed("cannot index the keys for the comparison in TMPDIR", failure);
        }
    }

    @Override
    public String locationOf(String key) {
        return parts.stream()
                .filter(part -> part.slots().contains(HashSlot.of(ByteText.bytes(key))))
                .map(Part::location)
                .collect(Collectors.joining(", "));
    }

    @Override
    public void close() {
        if (index != null) {
            index.close();
        }
    }

    private static final class Batcher {
        private final BatchReceiver receiver;
        private final List<String> keys = new ArrayList<>();
        private final List<KeyState> states = new ArrayList<>();
        private long horizonMillis = KeyState.horizon(0);
        private int database;

        Batcher(BatchReceiver receiver) {
            this.receiver = receiver;
        }

        void add(Parser parser) throws ToolException {
            if (parser.database() != database) {
                flush();
                database = parser.database();
            }
            keys.add(parser.key);
            states.add(parser.state(parser.expireAtMillis));
            if (keys.size() == BATCH_KEYS) {
                flush();
                horizonMillis = KeyState.horizon(0);
            }
        }

        void flush() throws ToolException {
            receiver.accept(new Batch(database, keys, horizonMillis, () -> states));
            keys.clear();
            states.clear();
        }
    }

    private final class Parser extends ValueHash {
        private final Map<String, String> code = new TreeMap<>();
        private int selected;
        private boolean found;
        private String key = "";
        private long expireAtMillis;

        /** Hashes the next key. Returns false at the end of the file. */
        boolean nextKey(RdbReader reader, long horizonMillis) throws IOException {
            reset(horizonMillis);
            found = false;
            while (reader.next(this)) {
                if (found) {
                    return true;
                }
            }
            return false;
        }

        int database() {
            return databases.applyAsInt(selected);
        }

        @Override
        protected void begin(byte[] name, RdbMeta meta) {
            found = true;
            key = ByteText.of(name);
            expireAtMillis = meta.expireAtMillis();
        }

        @Override
        public void selectDb(int database) {
            selected = database;
        }

        @Override
        public void function(byte[] library) {
            Matcher name = LIBRARY_NAME.matcher(ByteText.of(library));
            code.put(name.find() ? name.group(1) : "", ByteText.of(library));
        }
    }
}
