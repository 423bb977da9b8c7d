package dev.vedette.search.engine;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/** Counts the documents that could not be indexed, and remembers the latest. Thread-safe. */
final class Failures {

    private static final int RECENT_MAX = 10;

    private final Deque<Map.Entry<String, String>> recent = new ArrayDeque<>();
    private long count;

    synchronized void add(byte[] key, String reason) {
        count++;
        if (recent.size() == RECENT_MAX) {
            recent.removeFirst();
        }
        recent.addLast(Map.entry(new String(key, StandardCharsets.ISO_8859_1), reason));
    }

    synchronized long count() {
        return count;
    }

    synchronized List<Map.Entry<String, String>> recent() {
        return List.copyOf(recent);
    }
}
