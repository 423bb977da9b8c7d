package dev.vedette.system.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The data of a {@link Side} as text, which does not depend on its product or its number of shards. */
record Contents(Map<String, String> entries) {
    private static final int DIFFERENCES_SHOWN = 5;

    /** Returns both sets of data. The other one's entries replace those of the same name. */
    Contents with(Contents other) {
        Map<String, String> merged = new HashMap<>(entries);
        merged.putAll(other.entries);
        return new Contents(merged);
    }

    Contents libraries() {
        Map<String, String> libraries = new HashMap<>(entries);
        libraries.keySet().removeIf(name -> name.startsWith("db"));
        return new Contents(libraries);
    }

    /** Adds keys in database 0 that have each been incremented once. A write that was copied twice would differ. */
    Contents withIncremented(Collection<String> keys) {
        Map<String, String> merged = new HashMap<>(entries);
        keys.forEach(key -> merged.put("db0 " + key, "string " + Reply.Bulk.of("1") + " -1"));
        return new Contents(merged);
    }

    /** Asserts that the deployment has exactly this data. */
    void assertHeldBy(Side deployment, String message) throws IOException {
        Contents found = deployment.contents();
        List<String> differences = with(found).entries.keySet().stream()
                .filter(name -> !Objects.equals(entries.get(name), found.entries.get(name)))
                .map(name -> name + " is " + found.entries.get(name) + " instead of " + entries.get(name))
                .toList();
        assertEquals(
                0,
                differences.size(),
                () -> message + ": "
                        + differences.stream().limit(DIFFERENCES_SHOWN).toList());
    }
}
