package dev.vedette.tools.transfer.verify;

import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.compare.KeySource;
import dev.vedette.tools.compare.KeyState;
import dev.vedette.tools.transfer.destination.Exclusions;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;

/** One side of a comparison, whose scans skip the excluded keys. Its key counts still include them. */
record IncludedKeys(KeySource all, Exclusions exclusions) implements KeySource {

    @Override
    public void scan(IntPredicate databases, BatchReceiver receiver) throws ToolException {
        all.scan(databases, batch -> {
            List<String> keys = batch.keys().stream()
                    .filter(key -> !exclusions.matches(key))
                    .toList();
            receiver.accept(
                    keys.size() == batch.keys().size()
                            ? batch
                            : all.batch(batch.database(), keys, batch.horizonMillis()));
        });
    }

    @Override
    public Map<Integer, Long> keyCounts() throws ToolException {
        return all.keyCounts();
    }

    @Override
    public List<KeyState> read(int database, List<String> keys, long horizonMillis) throws ToolException {
        return all.read(database, keys, horizonMillis);
    }

    @Override
    public List<String> lacking(int database, List<String> keys) throws ToolException {
        return all.lacking(database, keys);
    }

    @Override
    public List<Libraries> libraries() throws ToolException {
        return all.libraries();
    }

    @Override
    public String locationOf(String key) {
        return all.locationOf(key);
    }

    @Override
    public boolean hasExactExpiries() {
        return all.hasExactExpiries();
    }

    @Override
    public void close() {
        all.close();
    }
}
