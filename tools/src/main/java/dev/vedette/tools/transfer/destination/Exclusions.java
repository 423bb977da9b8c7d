package dev.vedette.tools.transfer.destination;

import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Glob;
import dev.vedette.syntax.Quoting;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.datafile.RdbExcerpt;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The keys that {@code --exclude} omits from a live copy, in every database. Names have one byte per char. Thread-safe. */
public final class Exclusions {

    private static final int REMEMBERED_MAX = 10_000;

    private final List<byte[]> patterns;
    private final Set<String> matched = ConcurrentHashMap.newKeySet();

    /** Takes glob patterns from the command line. */
    public Exclusions(List<String> patterns) {
        this.patterns =
                patterns.stream().map(ByteText::encode).map(ByteText::bytes).toList();
    }

    public boolean isEmpty() {
        return patterns.isEmpty();
    }

    /** Returns whether the key is excluded, and remembers it for {@link #matchedNames} if so. */
    public boolean matches(String key) {
        for (byte[] pattern : patterns) {
            if (Glob.matches(pattern, ByteText.bytes(key), false)) {
                if (matched.size() <= REMEMBERED_MAX) {
                    matched.add(key);
                }
                return true;
            }
        }
        return false;
    }

    /** Returns every name that has matched so far, or null if there were too many to remember. */
    public @Nullable List<String> matchedNames() {
        List<String> names = List.copyOf(matched);
        return names.size() > REMEMBERED_MAX ? null : names;
    }

    /** Rewrites an RDB file without the excluded keys. */
    public void removeFrom(Path snapshot) throws ToolException {
        if (isEmpty()) {
            return;
        }
        Path partial = snapshot.resolveSibling(snapshot.getFileName() + ".partial");
        try {
            if (RdbExcerpt.ofKeys((_, key) -> !matches(key)).write(snapshot, partial)) {
                Files.move(partial, snapshot, StandardCopyOption.REPLACE_EXISTING);
            }
            Files.deleteIfExists(partial);
        } catch (IOException failure) {
            throw ToolException.failed("cannot remove the excluded keys from " + snapshot, failure);
        }
    }

    /** Returns a sentence with a leading space for the closing report, or an empty string. */
    public String caveat() {
        String names = patterns.stream().map(Quoting::quote).collect(Collectors.joining(" or "));
        return isEmpty() ? "" : " Keys that match " + names + " were excluded.";
    }
}
