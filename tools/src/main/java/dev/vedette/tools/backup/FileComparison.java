package dev.vedette.tools.backup;

import dev.vedette.syntax.ByteText;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.resp.HashSlot;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntUnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares RDB files with a running deployment, and changes nothing. Its memory does not grow with the number of keys. */
public final class FileComparison {

    /** Receives a key with its value in the form {@code V}. */
    @FunctionalInterface
    private interface KeyReceiver<V> {
        void accept(int database, byte[] key, V value) throws ToolException;
    }

    private static final Pattern LIBRARY_NAME = Pattern.compile("(?i)name=[\"']?(\\w+)");

    private final Map<Path, SlotSet> files;
    private final IntUnaryOperator databases;
    private final Map<ComparedServer, BitSet> targets;
    private final Scope scope;
    private final Differences found;
    private final AtomicLong keysRead = new AtomicLong();
    private final Set<Integer> usedDatabases = new HashSet<>();

    /** The code of each library by name. Shards may have different versions, of which the target gets one. */
    private final Map<String, Set<String>> libraries = new TreeMap<>();

    private FileComparison(
            Map<Path, SlotSet> files,
            IntUnaryOperator databases,
            Map<ComparedServer, BitSet> targets,
            Scope scope,
            PrintWriter out) {
        this.files = files;
        this.databases = databases;
        this.targets = targets;
        this.scope = scope;
        this.found = new Differences(out);
    }

    /**
     * Prints the differences.
     *
     * @param files each file with the slots whose keys are valid in it
     * @param databases maps a database number of the files to that of the target
     */
    public static Differences run(
            Map<Path, SlotSet> files,
            IntUnaryOperator databases,
            DataComparison.Masters target,
            Scope scope,
            PrintWriter out)
            throws ToolException {
        return new FileComparison(files, databases, SlotOwners.of(target.connector(), target.slots()), scope, out)
                .compare();
    }

    private Differences compare() throws ToolException {
        Map<Integer, Long> before = keyCounts();
        long present = readBack();
        if (scope.hasLibraries()) {
            for (ComparedServer target : targets.keySet()) {
                compareLibraries(target);
            }
        }
        // The counts usually prove that there are no other keys. They also differ if keys have expired meanwhile.
        if (scope != Scope.MERGED && (keysInScope(before) != present || keysInScope(keyCounts()) > present)) {
            findExtraKeys();
        }
        return found;
    }

    /** Compares each key of the files, and returns how many exist on the target. */
    private long readBack() throws ToolException {
        List<ReadBack> readers = new ArrayList<>();
        ReadBack[] bySlot = new ReadBack[SlotSet.SLOTS];
        for (Map.Entry<ComparedServer, BitSet> target : targets.entrySet()) {
            ReadBack reader = new ReadBack(target.getKey(), found);
            readers.add(reader);
            target.getValue().stream().forEach(slot -> bySlot[slot] = reader);
        }
        try (StatusLine _ = StatusLine.of(() -> "Comparing: " + keysRead + " keys")) {
            readFiles(
                    (database, key, command) -> bySlot[HashSlot.of(key)].add(database, command),
                    (database, key, large) -> bySlot[HashSlot.of(key)].addLarge(database, key, large));
            for (ReadBack reader : readers) {
                reader.finish();
            }
        }
        return readers.stream().mapToLong(ReadBack::present).sum();
    }

    private void readFiles(KeyReceiver<byte[][]> commands, KeyReceiver<LargeCollection> collections)
            throws ToolException {
        for (Map.Entry<Path, SlotSet> file : files.entrySet()) {
            RdbKeys.read(file.getKey(), new RdbKeys.Receiver() {
                @Override
                public void key(int database, byte[][] command) throws ToolException {
                    pass(database, command[1], command, commands);
                }

                @Override
                public boolean collection(int database, byte[] key, LargeCollection value) throws ToolException {
                    pass(database, key, value, collections);
                    return true;
                }

                private <V> void pass(int database, byte[] key, V value, KeyReceiver<V> receiver) throws ToolException {
                    if (file.getValue().contains(HashSlot.of(key))) {
                        keysRead.incrementAndGet();
                        usedDatabases.add(databases.applyAsInt(database));
                        receiver.accept(databases.applyAsInt(database), key, value);
                    }
                }

                @Override
                public void library(byte[] code) {
                    addLibrary(code, libraries);
                }
            });
        }
    }

    static void addLibrary(byte[] code, Map<String, Set<String>> versionsByName) {
        String text = ByteText.of(code);
        Matcher name = LIBRARY_NAME.matcher(text);
        versionsByName
                .computeIfAbsent(name.find() ? name.group(1) : "", _ -> new HashSet<>())
                .add(text);
    }

    private void compareLibraries(ComparedServer target) throws ToolException {
        Map<String, String> copies = target.libraries();
        libraries.forEach((name, versions) -> {
            if (!versions.contains(copies.getOrDefault(name, ""))) {
                found.addLibrary(name, true, copies.containsKey(name), target);
            }
        });
        for (String name : copies.keySet()) {
            if (scope == Scope.EVERYTHING && !libraries.containsKey(name)) {
                found.addLibrary(name, false, true, target);
            }
        }
    }

    private Map<Integer, Long> keyCounts() throws ToolException {
        Map<Integer, Long> counts = new TreeMap<>();
        for (ComparedServer target : targets.keySet()) {
            target.keyCounts().forEach((database, count) -> counts.merge(database, count.keys(), Long::sum));
        }
        return counts;
    }

    private long keysInScope(Map<Integer, Long> counts) {
        return counts.entrySet().stream()
                .filter(count -> isInScope(count.getKey()))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    private boolean isInScope(int database) {
        return scope.forbidsExtraKeys(database, usedDatabases.contains(database));
    }

    private void findExtraKeys() throws ToolException {
        try (Staging staging = Staging.temporary("compare");
                KeySubtraction keys = new KeySubtraction(staging, found.keys());
                StatusLine _ = StatusLine.of(() -> "Searching for extra keys")) {
            readFiles(
                    (database, key, _) -> keys.addExpected(key, database),
                    (database, key, _) -> keys.addExpected(key, database));
            for (Map.Entry<ComparedServer, BitSet> target : targets.entrySet()) {
                addActualKeys(target.getKey(), target.getValue(), keys);
            }
            keys.forEachUnexpected((key, database) -> found.addExtraKey(ByteText.of(key), database, ownerOf(key)));
        } catch (IOException failure) {
            throw KeySubtraction.failed(failure);
        }
    }

    private void addActualKeys(ComparedServer target, BitSet slots, KeySubtraction keys) throws ToolException {
        for (int database : target.keyCounts().keySet()) {
            if (isInScope(database)) {
                target.scan(database, slots, page -> {
                    for (String key : page) {
                        keys.addActual(ByteText.bytes(key), database);
                    }
                    return true;
                });
            }
        }
    }

    private ComparedServer ownerOf(byte[] key) {
        int slot = HashSlot.of(key);
        return targets.entrySet().stream()
                .filter(target -> target.getValue().get(slot))
                .findAny()
                .orElseThrow()
                .getKey();
    }
}
