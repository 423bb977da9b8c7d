package dev.vedette.system.hosts;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Records the event stream that the console sends to a browser. */
final class ConsoleStream {

    private static final String DATA = "data: ";

    /** A node reports each second. */
    private static final long HEARD_MILLIS = 3000;

    private final Map<String, JsonObject> nodes = new TreeMap<>();
    private final List<JsonObject> headlines = new ArrayList<>();
    private long nowMillis;

    private ConsoleStream() {}

    /** Reads {@code GET /api/events} on its own thread until the stream ends. */
    static ConsoleStream follow(BufferedReader events) {
        ConsoleStream stream = new ConsoleStream();
        Thread thread = new Thread(() -> stream.read(events), "console-stream");
        thread.setDaemon(true);
        thread.start();
        return stream;
    }

    private void read(BufferedReader events) {
        try (events) {
            for (String line = events.readLine(); line != null; line = events.readLine()) {
                if (line.startsWith(DATA)) {
                    take(new JsonObject(line.substring(DATA.length())));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private synchronized void take(JsonObject change) {
        nowMillis = change.getLong("now");
        for (Object each : change.getJsonArray("nodes", new JsonArray())) {
            JsonObject node = (JsonObject) each;
            nodes.put(node.getString("id"), node);
        }
        JsonObject headline = change.getJsonObject("headline");
        if (headline != null) {
            headlines.add(headline);
        }
    }

    /** Returns the nodes that currently report over the event bus. */
    synchronized Set<String> heardOnBus() {
        Set<String> heard = new TreeSet<>();
        nodes.forEach((id, node) -> {
            if (node.getString("via").equals("bus") && nowMillis - node.getLong("seen") < HEARD_MILLIS) {
                heard.add(id);
            }
        });
        return heard;
    }

    /** Returns the servers that are shown as masters, and are neither unreachable nor replaced. */
    synchronized Set<String> masters() {
        Set<String> masters = new TreeSet<>();
        nodes.forEach((id, node) -> {
            if (node.getString("role").equals("master")
                    && node.getString("replacedBy").isEmpty()
                    && !node.getBoolean("silent")) {
                masters.add(id);
            }
        });
        return masters;
    }

    /** Returns the number of headlines so far. */
    synchronized int headlines() {
        return headlines.size();
    }

    /** Returns the headline that was current after {@code seen} headlines, and all later ones. */
    synchronized List<JsonObject> headlinesFrom(int seen) {
        return List.copyOf(headlines.subList(Math.max(0, seen - 1), headlines.size()));
    }

    synchronized String title() {
        return headlines.isEmpty() ? "" : headlines.getLast().getString("title");
    }
}
