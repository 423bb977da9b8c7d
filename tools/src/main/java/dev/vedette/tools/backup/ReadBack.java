package dev.vedette.tools.backup;

import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import dev.vedette.tools.backup.ComparedServer.Pending;
import dev.vedette.tools.host.KeyState;
import dev.vedette.wire.rdb.DumpPayload;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Compares keys from a file with one server. One batch is in flight while the caller reads the next one. */
final class ReadBack {

    private static final byte[] GET = ByteText.bytes("GET");
    private static final byte[] DUMP = ByteText.bytes("DUMP");

    /** A collection in the file, hashed as {@link PagedDigest} hashes its copy. */
    @FunctionalInterface
    private interface Original {
        KeyState state(long horizonMillis) throws ToolException;
    }

    /** A key as the file has it. The value is a string, or else a DUMP payload. */
    private record Expected(String key, boolean isString, Reply.Bulk value, long expireAtMillis) {

        /** Parses a command from {@link RdbKeys}: {@code SET key value [PXAT time]} or {@code RESTORE key time payload}. */
        static Expected of(byte[][] command) {
            boolean isString = ByteText.of(command[0]).equals("SET");
            int timeIndex = isString ? 4 : 2;
            long time = timeIndex < command.length ? Long.parseLong(ByteText.of(command[timeIndex])) : 0;
            return new Expected(
                    ByteText.of(command[1]),
                    isString,
                    new Reply.Bulk(command[isString ? 2 : 3]),
                    time == 0 ? -1 : time);
        }

        KeyState elementState(long horizonMillis) throws ToolException {
            ElementDigest digest = new ElementDigest(horizonMillis);
            try {
                DumpPayload.read(value.bytes(), false, digest);
            } catch (IOException unreadable) {
                throw ToolException.failed("cannot read the key " + Quoting.quote(key), unreadable);
            }
            return digest.finish(expireAtMillis);
        }

        Reply dump() {
            byte[] bytes = value.bytes();
            return isString
                    ? new Reply.Bulk(DumpPayload.write(false, writer -> writer.string(bytes, 0, bytes.length)))
                    : value;
        }
    }

    private final ComparedServer server;
    private final Differences found;
    private final Map<Integer, ComparedServer.KeyCount> counts;
    private List<Expected> queued = new ArrayList<>();
    private long queuedBytes;
    private List<Expected> inFlight = List.of();
    private Pending<long[]> expiries = () -> new long[0];
    private int database;
    private long present;

    ReadBack(ComparedServer server, Differences found) throws ToolException {
        this.server = server;
        this.found = found;
        this.counts = server.keyCounts();
    }

    /** Returns the state of the key that this command from {@link RdbKeys} writes. Sends nothing to the server. */
    static KeyState stateAfter(byte[][] command, ComparedServer server) throws ToolException {
        Expected key = Expected.of(command);
        return server.stateOf(key.key(), key.dump(), key.expireAtMillis());
    }

    /** Queues the key that this command from {@link RdbKeys} writes. */
    void add(int keyDatabase, byte[][] command) throws ToolException {
        if (keyDatabase != database) {
            finish();
            database = keyDatabase;
        }
        queued.add(Expected.of(command));
        queuedBytes += queued.getLast().value().bytes().length;
        if (queued.size() == ComparedServer.BATCH_KEYS || queuedBytes > ComparedServer.LARGE_BYTES) {
            compareInFlight();
            sendQueued();
        }
    }

    /** Compares a collection in pages, so that neither side holds it whole. */
    void addLarge(int keyDatabase, byte[] name, LargeCollection value) throws ToolException {
        finish();
        database = keyDatabase;
        select();
        found.countKeys(1);
        compareInPages(ByteText.of(name), value::state);
    }

    /** Compares the remaining keys. */
    void finish() throws ToolException {
        compareInFlight();
        sendQueued();
        compareInFlight();
    }

    /** Returns how many of the compared keys existed on the server. */
    long present() {
        return present;
    }

    private void sendQueued() throws ToolException {
        if (queued.isEmpty()) {
            return;
        }
        select();
        inFlight = queued;
        queued = new ArrayList<>();
        queuedBytes = 0;
        expiries = server.requestExpiries(
                keysOf(inFlight),
                counts.getOrDefault(database, ComparedServer.KeyCount.NONE).expiring() > 0);
        server.send(inFlight.stream()
                .map(key -> new byte[][] {key.isString() ? GET : DUMP, ByteText.bytes(key.key())})
                .toList());
    }

    private void compareInFlight() throws ToolException {
        if (inFlight.isEmpty()) {
            return;
        }
        long[] times = expiries.collect();
        List<Expected> suspects = new ArrayList<>();
        for (int i = 0; i < times.length; i++) {
            Expected key = inFlight.get(i);
            Reply reply = server.reply();
            if (times[i] == key.expireAtMillis() && hasSameValue(key, reply)) {
                present++;
            } else {
                suspects.add(key);
            }
        }
        found.countKeys(inFlight.size());
        inFlight = List.of();
        if (!suspects.isEmpty()) {
            List<KeyState> copies = server.requestStates(keysOf(suspects), true).collect();
            for (int i = 0; i < copies.size(); i++) {
                confirm(suspects.get(i), copies.get(i));
            }
        }
    }

    private boolean hasSameValue(Expected key, Reply reply) throws ToolException {
        return reply instanceof Reply.Bulk(byte[] bytes)
                && (Arrays.equals(bytes, key.value().bytes())
                        || (!key.isString()
                                && stateOf(key).equals(server.stateOf(key.key(), reply, key.expireAtMillis()))));
    }

    private void confirm(Expected key, KeyState copy) throws ToolException {
        KeyState original = stateOf(key);
        if (!matches(original, copy) && (original.type().equals("hash") || !original.exists())) {
            // A field may have expired between the hashing of the two sides.
            compareInPages(key.key(), key::elementState);
        } else {
            record(key.key(), original, copy);
        }
    }

    private void compareInPages(String key, Original value) throws ToolException {
        long readingMillis = 0;
        while (true) {
            long startMillis = System.currentTimeMillis();
            long horizon = PagedDigest.horizon(readingMillis);
            KeyState copy = PagedDigest.of(server, key, horizon);
            readingMillis = System.currentTimeMillis() - startMillis;
            KeyState original = value.state(horizon);
            if (startMillis + readingMillis < horizon || matches(original, copy)) {
                record(key, original, copy);
                return;
            }
        }
    }

    private void record(String key, KeyState original, KeyState copy) throws ToolException {
        if (!matches(original, copy)) {
            found.addKey(key, database, original, copy, server);
        }
        present += copy.exists() ? 1 : 0;
    }

    private boolean matches(KeyState original, KeyState copy) throws ToolException {
        return original.matchesOrExpired(copy, server.hasExactExpiries() ? 0 : KeyState.CLOCK_SKEW_MILLIS);
    }

    private void select() throws ToolException {
        if (!server.select(database)) {
            throw ToolException.failed(server.address() + " has no database " + database);
        }
    }

    private KeyState stateOf(Expected key) throws ToolException {
        return server.stateOf(key.key(), key.dump(), key.expireAtMillis());
    }

    private static List<String> keysOf(List<Expected> batch) {
        return batch.stream().map(Expected::key).toList();
    }
}
