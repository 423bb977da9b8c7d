package dev.vedette.tools.connection;

import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ToolException;
import dev.vedette.wire.resp.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the DUMP payloads and expiry times of keys within the server's {@link ReadBudget}. Keys have one byte per char. */
public final class KeyDumps {

    private static final long MISSING = -2;
    private static final int PAGED_READS_MAX = 3;

    /** Receives each key once. */
    @FunctionalInterface
    public interface Receiver {
        /** The payload is null if the key does not exist. The expiry is a Unix time in milliseconds, or -1. */
        void accept(String key, byte @Nullable [] payload, long expireAtMillis) throws IOException;
    }

    private final ServerReader server;
    private final String expiryCommand;
    private final List<String> torn = new ArrayList<>();
    private boolean omitsRules;

    public KeyDumps(ServerReader server) throws ToolException {
        this.server = server;
        expiryCommand = server.hasExactExpiries() ? "PEXPIRETIME" : "PTTL";
    }

    /** Returns the keys that kept changing while they were read in pages. */
    public List<String> torn() {
        return torn;
    }

    /** Returns whether a payload may have lacked {@link CompactionRules}. */
    public boolean omitsRules() {
        return omitsRules;
    }

    public void read(List<String> keys, Receiver receiver) throws IOException, ToolException {
        for (ReadBudget.Batch batch : server.plan(keys)) {
            if (batch.oversized() && readPaged(batch.keys().getFirst(), batch.size(), receiver)) {
                continue;
            }
            List<byte[][]> commands = batch.keys().stream()
                    .flatMap(key -> Stream.of(List.of(expiryCommand, key), List.of("DUMP", key)))
                    .map(ByteText::bytes)
                    .toList();
            Iterator<Reply> replies = server.readWhole(batch, commands).iterator();
            List<String> series = new ArrayList<>();
            for (String key : batch.keys()) {
                Reply expiry = server.require(replies.next(), expiryCommand);
                Reply dump = server.require(replies.next(), "DUMP");
                pass(key, dump instanceof Reply.Bulk(byte[] payload) ? payload : null, expiry, receiver);
                if (dump instanceof Reply.Bulk(byte[] payload) && CompactionRules.isSeries(payload)) {
                    series.add(key);
                }
            }
            omitsRules = omitsRules || CompactionRules.mayInvolve(series, server::pipeline);
        }
    }

    private void pass(String key, byte @Nullable [] payload, Reply expiry, Receiver receiver) throws IOException {
        long time = ServerReader.number(expiry);
        long origin = expiryCommand.equals("PTTL") ? System.currentTimeMillis() : 0;
        receiver.accept(key, time == MISSING ? null : payload, time < 0 ? -1 : origin + time);
    }

    /** Returns false if the key's value has no pages that hold its whole state and fit the budget. */
    private boolean readPaged(String key, ValueSize size, Receiver receiver) throws IOException, ToolException {
        if (!server.works("TYPE", Probe.KEY)) {
            return false;
        }
        boolean watches = server.works("WATCH", Probe.KEY) && server.works("MULTI");
        for (int reads = 1; ; reads++) {
            String type = ServerReader.text(server.call("TYPE", key));
            if (!AssembledValue.TYPES.contains(type)) {
                return false;
            }
            if (watches) {
                server.call("WATCH", key);
            }
            AssembledValue value = new AssembledValue();
            boolean paged = new PagedValue(server, key, value, _ -> false).read(type, size);
            Reply expiry = server.call(expiryCommand, key);
            // Without WATCH, only a change of the length is noticed.
            boolean intact = server.attempt(Objects.requireNonNull(PagedValue.LENGTH_COMMANDS.get(type)), key)
                    .equals(new Reply.Int(value.length()));
            if (watches) {
                intact &= isUnchangedSinceWatch();
            }
            // An empty value is a deleted key or an empty string, for which DUMP is cheap.
            if (!paged || (intact && value.length() == 0)) {
                return false;
            }
            if (intact || reads == PAGED_READS_MAX) {
                if (!intact) {
                    torn.add(key);
                }
                pass(key, value.length() == 0 ? null : value.payload(server.isValkey()), expiry, receiver);
                return true;
            }
        }
    }

    private boolean isUnchangedSinceWatch() throws ToolException {
        List<byte[][]> empty = List.of(ByteText.bytes(List.of("MULTI")), ByteText.bytes(List.of("EXEC")));
        return server.pipeline(empty).getLast() instanceof Reply.Array;
    }
}
