package dev.vedette.tools.transfer.destination;

import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.datafile.StoredValue;
import dev.vedette.tools.servers.ServerConnections;
import dev.vedette.tools.transfer.deployment.CommandProbe;
import dev.vedette.tools.transfer.deployment.MasterWatch;
import dev.vedette.tools.transfer.deployment.Retries;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.rdb.RdbVersion;
import dev.vedette.wire.resp.HashSlot;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Pipelines commands to the masters that own their keys, and repeats idempotent ones through outages and slot moves. Every
 * method that writes throws once the target {@link #hasLostWrites}. Only {@link #supervise} is thread-safe.
 */
public final class ClusterWriter implements AutoCloseable {

    /** Selects the keys to delete from one page of a scan. Names have one byte per char. */
    @FunctionalInterface
    public interface Selection {
        List<String> among(List<String> keys) throws ToolException;
    }

    public static final int BATCH_COMMANDS = 2000;
    private static final int BATCH_BYTES = 512 * 1024;

    private final TargetLinks links;
    private final TransferTarget target;

    // One batch is filled while the previous one is in flight.
    private List<Write> unsent = new ArrayList<>();
    private List<Write> inFlight = List.of();
    private long unsentBytes;
    private int database;

    /** Connects on first use. */
    public ClusterWriter(TransferTarget target) {
        this.target = target;
        links = new TargetLinks(target);
    }

    /** Queues an idempotent command. A later call throws if the target refuses it. */
    public void send(Write write) throws ToolException {
        for (byte[] argument : write.command()) {
            unsentBytes += argument.length;
        }
        target.unusable().addCommand(write.command());
        unsent.add(write);
        if (unsent.size() >= BATCH_COMMANDS || unsentBytes >= BATCH_BYTES) {
            sendQueued();
        }
    }

    /** Waits for the queued commands. Returns the masters, which have every write so far. */
    public MasterWatch.View flush() throws ToolException {
        sendQueued();
        awaitInFlight();
        return connect();
    }

    /** Sends commands at most once, after the queued ones. Returns their replies, which may be errors. */
    public List<Reply> once(List<Write> batch) throws ToolException {
        flush();
        batch.forEach(write -> target.unusable().addCommand(write.command()));
        target.changes().recordDatabase(database);
        links.send(batch);
        return links.receive(batch);
    }

    /** Runs an idempotent command on every master, and waits for the replies. */
    public void sendToAll(byte[][] command) throws ToolException {
        sendToAll(command, _ -> false);
    }

    /** Like {@link #sendToAll(byte[][])}, but ignores the errors that match. */
    public void sendToAll(byte[][] command, Predicate<String> harmless) throws ToolException {
        target.changes().record(command);
        if (ByteText.of(command[0]).equals("FLUSHDB")) {
            target.changes().recordDatabase(database);
        }
        Retries retries = target.newRetries();
        while (true) {
            List<Write> batch = flush().masters().stream()
                    .map(master -> new Write(master.slots().first(), command))
                    .toList();
            links.send(batch);
            String failure = transientFailure(batch, links.receive(batch), harmless);
            if (failure == null) {
                return;
            }
            retries.failed(failure);
        }
    }

    public void loadLibrary(byte[] code) throws ToolException {
        sendToAll(Write.command("FUNCTION", ByteText.bytes("LOAD"), ByteText.bytes("REPLACE"), code));
    }

    /** Selects the database for the following commands. */
    public void select(int number) throws ToolException {
        if (number != database) {
            flush();
            database = -1; // unknown if the next step fails halfway
            links.selectOnConnect(number);
            sendToAll(ServerConnections.utf8("SELECT", Integer.toString(number)));
            database = number;
        }
    }

    /** Returns the size of the largest payload that may be sent in one RESTORE. */
    public long payloadBytesMax() throws ToolException {
        flush();
        return links.payloadBytesMax();
    }

    /**
     * Writes a value in pieces. They are not idempotent, so any failure restarts the key. Returns false if the value must be sent
     * whole: it is small enough or indivisible, or the target forbids a command of its pieces.
     */
    public boolean sendPieces(int slot, StoredValue value) throws ToolException {
        long bytesMax = payloadBytesMax();
        Retries retries = target.newRetries();
        while (value.bytes() > bytesMax) {
            AtomicReference<String> failure = new AtomicReference<>();
            AtomicBoolean forbidden = new AtomicBoolean();
            boolean divided = value.writeTo(RdbVersion.of(target.version()), bytesMax, commands -> {
                if (failure.get() == null && !forbidden.get()) {
                    List<Write> batch = commands.stream()
                            .map(command -> new Write(slot, command))
                            .toList();
                    count(batch);
                    List<Reply> replies = once(batch);
                    forbidden.set(replies.stream().anyMatch(ClusterWriter::isForbidden));
                    failure.set(transientFailure(batch, replies, _ -> forbidden.get()));
                }
            });
            String reason = failure.get();
            if (forbidden.get()) {
                once(List.of(Write.of("UNLINK", value.temporaryName())));
                return false;
            } else if (reason == null) {
                return divided;
            }
            retries.failed(reason);
        }
        return false;
    }

    private static boolean isForbidden(Reply reply) {
        return reply instanceof Reply.Error(String error) && CommandProbe.isUnavailable(error);
    }

    /** Deletes the selected keys of these slots. Excluded keys are never copied, so they are the target's own and stay. */
    public void clear(SlotSet slots, Selection selection) throws ToolException {
        Retries retries = target.newRetries();
        for (String failure = tryToClear(slots, selection); failure != null; failure = tryToClear(slots, selection)) {
            retries.failed(failure);
        }
    }

    /** Returns why the scan may have missed keys, or null. A cursor is valid for one process, and misses keys that move. */
    private @Nullable String tryToClear(SlotSet slots, Selection selection) throws ToolException {
        MasterWatch.View before = flush();
        for (MasterWatch.Master master : before.masters()) {
            SlotSet shared = master.slots().intersection(slots);
            String cursor = "0";
            for (boolean done = shared.isEmpty(); !done; done = cursor.equals("0")) {
                List<Write> scan =
                        List.of(new Write(shared.first(), ServerConnections.utf8("SCAN", cursor, "COUNT", "1000")));
                List<Reply> replies = once(scan);
                String failure = transientFailure(scan, replies, _ -> false);
                if (failure != null) {
                    return failure;
                }
                List<Reply> page = replies.getFirst().elements();
                cursor = String.valueOf(page.getFirst().text());
                List<String> keys = page.getLast().elements().stream()
                        .map(key -> String.valueOf(key.byteText()))
                        .filter(key -> slots.contains(HashSlot.of(ByteText.bytes(key))))
                        .filter(key -> !target.exclusions().matches(key))
                        .toList();
                for (String key : selection.among(keys)) {
                    send(Write.of("UNLINK", ByteText.bytes(key)));
                }
            }
        }
        links.requery();
        return flush().generation() == before.generation() ? null : "the target's masters or slots keep changing";
    }

    /** Returns whether a master has restarted or has been replaced, and may lack writes that it acknowledged. */
    public boolean hasLostWrites() {
        return links.hasLostWrites();
    }

    /** Drops the queued commands and forgets any lost writes, because the caller writes everything again. */
    public void startOver() throws ToolException {
        links.receive(inFlight);
        inFlight = List.of();
        unsent.clear();
        links.connect();
        links.startOver();
    }

    /** Ends the wait for an unresponsive server that is no longer a master. */
    public void supervise() {
        links.leaveReplacedMasters();
    }

    public ToolException refusal(Write write, String error) {
        return ServerConnections.refusal(links.ownerOf(write.slot()), Write.describe(write.command()), error);
    }

    private MasterWatch.View connect() throws ToolException {
        MasterWatch.View masters = links.connect();
        if (links.hasLostWrites()) {
            throw ToolException.failed(
                    "a master of the target has restarted or has been replaced, and may lack copied writes");
        }
        return masters;
    }

    private void count(List<Write> writes) {
        writes.forEach(
                write -> target.keyedWrites().merge(ByteText.lower(ByteText.of(write.command()[0])), 1L, Long::sum));
    }

    private void sendQueued() throws ToolException {
        if (!unsent.isEmpty()) {
            awaitInFlight();
            connect();
            count(unsent);
            target.changes().recordDatabase(database);
            links.send(unsent);
            inFlight = unsent;
            unsent = new ArrayList<>();
            unsentBytes = 0;
        }
    }

    /** Repeats the failed commands, and the later ones of their slots, which keeps each key's commands in order. */
    private void awaitInFlight() throws ToolException {
        List<Write> batch = inFlight;
        inFlight = List.of();
        Retries retries = target.newRetries();
        while (true) {
            List<Reply> replies = links.receive(batch);
            String failure = transientFailure(batch, replies, _ -> false);
            if (failure == null) {
                return;
            }
            BitSet failedSlots = new BitSet();
            List<Write> again = new ArrayList<>();
            for (int i = 0; i < batch.size(); i++) {
                Write write = batch.get(i);
                if (replies.get(i).isError() || failedSlots.get(write.slot())) {
                    failedSlots.set(write.slot());
                    again.add(write);
                }
            }
            retries.failed(failure);
            batch = again;
            count(batch);
            connect();
            links.send(batch);
        }
    }

    /** Describes the first transient error, or returns null if there is none. Throws for any other error. */
    private @Nullable String transientFailure(List<Write> batch, List<Reply> replies, Predicate<String> harmless)
            throws ToolException {
        for (int i = 0; i < batch.size(); i++) {
            if (replies.get(i) instanceof Reply.Error(String error) && !harmless.test(error)) {
                Write write = batch.get(i);
                if (!Retries.isTransient(error)) {
                    throw refusal(write, error);
                }
                return links.ownerOf(write.slot()) + " has not confirmed " + Write.describe(write.command()) + ": "
                        + error.replace(Retries.IN_DOUBT + " ", "");
            }
        }
        return null;
    }

    @Override
    public void close() {
        links.close();
    }
}
