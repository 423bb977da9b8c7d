package dev.vedette.tools.compare;

import dev.vedette.tools.command.StatusLine;
import dev.vedette.tools.command.ToolException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * Compares two {@link KeySource}s in batches, and changes nothing. Keys that differ at the first reading become {@link
 * Suspects}. Its memory grows neither with the number of keys nor with the size of a core type's value.
 */
public final class Comparison {

    private final KeySource source;
    private final KeySource target;
    private final Scope scope;
    private final Traffic traffic;
    private final Differences found;
    private final Suspects suspects;

    public Comparison(KeySource source, KeySource target, Scope scope, Traffic traffic, Differences found) {
        this.source = source;
        this.target = target;
        this.scope = scope;
        this.traffic = traffic;
        this.found = found;
        suspects = new Suspects(source, target, scope, traffic, found);
    }

    /** Compares all keys and function libraries. Throws if a server fails or refuses a command, or if slots move. */
    public Differences everything() throws ToolException {
        allKeys();
        libraries();
        return found;
    }

    public void allKeys() throws ToolException {
        Map<Integer, Long> countsBefore = target.keyCounts();
        AtomicLong equalKeys = new AtomicLong();
        try (StatusLine _ = StatusLine.of(() -> "Comparing: " + found.keys() + " keys")) {
            source.scan(_ -> true, batch -> {
                found.countKeys(batch.keys().size());
                equalKeys.addAndGet(suspects.screen(batch));
                traffic.afterBatch();
            });
            suspects.settle();
            IntPredicate exclusive = exclusiveDatabases();
            // If each of the target's keys has been read, it has no others.
            if (traffic.equals(Traffic.NONE)
                    && countsBefore.equals(target.keyCounts())
                    && equalKeys.get() == target.keyCount(exclusive)) {
                return;
            }
            target.scan(exclusive, batch -> {
                suspects.add(batch.database(), source.lacking(batch.database(), batch.keys()));
                traffic.afterBatch();
            });
            suspects.settle();
        }
    }

    /** Compares the keys with these names in every database. */
    public void keys(List<String> names) throws ToolException {
        for (int database : databases()) {
            for (List<String> keys : Suspects.batches(names)) {
                suspects.screen(source.batch(database, keys, KeyState.horizon(0)));
            }
        }
        suspects.settle();
    }

    /** Shards may have different versions of a library, and each master of the target may have the libraries of all shards. */
    public void libraries() throws ToolException {
        if (!scope.hasLibraries()) {
            return;
        }
        List<KeySource.Libraries> before = source.libraries();
        traffic.awaitCopy();
        List<KeySource.Libraries> copies = target.libraries();
        List<KeySource.Libraries> after = source.libraries();
        for (KeySource.Libraries copy : copies) {
            Set<String> names = new TreeSet<>(copy.code().keySet());
            after.forEach(shard -> names.addAll(shard.code().keySet()));
            for (String name : names) {
                if (!hasLibrary(copy, name, before) && !hasLibrary(copy, name, after)) {
                    boolean onSource =
                            after.stream().anyMatch(shard -> shard.code().containsKey(name));
                    found.addLibrary(name, onSource, copy.code().containsKey(name), copy.location());
                }
            }
        }
    }

    /** Returns whether the copy has an allowed version of the library, or rightly lacks it. */
    private boolean hasLibrary(KeySource.Libraries copy, String name, List<KeySource.Libraries> originals) {
        if (originals.stream().noneMatch(shard -> shard.code().containsKey(name))) {
            return scope != Scope.EVERYTHING || !copy.code().containsKey(name);
        }
        List<String> versions = originals.stream()
                .filter(shard -> !shard.slots().intersection(copy.slots()).isEmpty())
                .flatMap(shard -> Stream.ofNullable(shard.code().get(name)))
                .toList();
        return versions.isEmpty() || versions.contains(copy.code().getOrDefault(name, ""));
    }

    /** Compares only the numbers of keys, for an unreadable target. That can find a difference, but cannot prove equality. */
    public Differences counts() throws ToolException {
        Map<Integer, Long> actual = target.keyCounts();
        Map<Integer, Long> lasting = new HashMap<>();
        source.scan(_ -> true, batch -> {
            for (KeyState state : batch.reading().states()) {
                lasting.merge(batch.database(), state.existsUntil(batch.horizonMillis()) ? 1L : 0L, Long::sum);
            }
        });
        for (int database : databases()) {
            long keys = actual.getOrDefault(database, 0L);
            long least = lasting.getOrDefault(database, 0L);
            long most = source.keyCounts().getOrDefault(database, 0L);
            found.countKeys(least);
            if (keys < least || (keys > most && scope.forbidsExtraKeys(database, most > 0))) {
                found.addKeyCount(database, keys < least ? least : most, keys);
            }
        }
        return found;
    }

    private Set<Integer> databases() throws ToolException {
        Set<Integer> databases = new TreeSet<>(source.keyCounts().keySet());
        target.keyCounts().keySet().stream().filter(exclusiveDatabases()::test).forEach(databases::add);
        return databases;
    }

    /** Selects the databases in which the target may have only the source's keys. */
    private IntPredicate exclusiveDatabases() throws ToolException {
        Set<Integer> used = source.keyCounts().keySet();
        return database -> scope.forbidsExtraKeys(database, used.contains(database));
    }
}
