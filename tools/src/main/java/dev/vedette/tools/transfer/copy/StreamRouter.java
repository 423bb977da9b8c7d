package dev.vedette.tools.transfer.copy;

import dev.vedette.commands.Args;
import dev.vedette.commands.RedisIndexCommands;
import dev.vedette.commands.ReplicatedIndexes;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.Table;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.host.ServerEngine;
import dev.vedette.tools.transfer.deployment.Retries;
import dev.vedette.tools.transfer.destination.ClusterWriter;
import dev.vedette.tools.transfer.destination.Write;
import dev.vedette.topology.SlotSet;
import dev.vedette.wire.resp.CommandDecoder;
import dev.vedette.wire.resp.HashSlot;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespFormatException;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Applies one shard's replication stream to the target. Each command is sent at most once. If that fails, or its outcome is
 * unknown, its keys become {@link StaleKeys}. One thread.
 */
final class StreamRouter {

    /** Commands that change no data. */
    private static final Set<String> SKIPPED = Set.of("ping", "replconf", "multi", "exec", "publish", "spublish");

    /** Cross-slot commands are not pipelined. After this many without catching up, repairing their keys is faster. */
    private static final int CROSS_SLOT_BURST = 2000;

    private final CopyContext context;
    private final SlotSet slots;
    private final ClusterWriter writer;
    private final StaleKeys stale;
    private final ReplicatedIndexes indexes;
    private final CrossSlotCommands crossSlot;
    private final CommandDecoder decoder = new CommandDecoder(Long.MAX_VALUE);

    /** The commands of a transaction whose EXEC has not arrived. */
    private final List<StreamCommand> held = new ArrayList<>();

    /** The unsent commands by database. Those of different databases commute, which saves most SELECTs. */
    private final Map<Long, List<StreamCommand>> batches = new HashMap<>();

    private final Set<String> reported = new HashSet<>();
    private long crossSlotCommands;
    private long database;
    private long offset;
    private long lastWriteOffset;

    StreamRouter(
            CopyContext context,
            SlotSet slots,
            ClusterWriter writer,
            StaleKeys stale,
            ReplicatedIndexes indexes,
            long startOffset,
            int startDatabase) {
        this.context = context;
        this.slots = slots;
        this.writer = writer;
        this.stale = stale;
        this.indexes = indexes;
        crossSlot = new CrossSlotCommands(writer);
        database = startDatabase;
        offset = startOffset;
        lastWriteOffset = startOffset;
    }

    /** Returns the offset up to which the stream has been applied. */
    long offset() {
        return offset;
    }

    /** Like {@link #offset}, without the trailing commands that changed nothing. */
    long lastWriteOffset() {
        return lastWriteOffset;
    }

    /** Applies the commands and transactions that these bytes complete, and waits for the replies. */
    void apply(byte[] bytes) throws ToolException, FullSyncNeeded, RespFormatException {
        decoder.feed(Buffer.buffer(bytes));
        for (byte[][] arguments = decoder.next(); arguments != null; arguments = decoder.next()) {
            held.add(new StreamCommand(arguments));
            if (!held.getFirst().name.equals("multi") || held.getLast().name.equals("exec")) {
                for (StreamCommand command : held) {
                    route(command);
                }
                held.clear();
            }
        }
        sendBatch();
        if (bytes.length < StreamSpool.READ_BYTES) {
            crossSlotCommands = 0;
        }
    }

    private void route(StreamCommand command) throws ToolException, FullSyncNeeded {
        offset += Args.of(command.arguments).encodedLength();
        if (command.name.equals("select")) {
            database = command.number(1);
            return;
        }
        // Valkey propagates the steps of a slot migration as CLUSTER commands.
        if (SKIPPED.contains(command.name)
                || (command.name.equals("cluster") && !command.option(1).equals("flushslot"))) {
            return;
        }
        lastWriteOffset = offset;
        context.changes().record(command);
        switch (command.name) {
            case "function" -> context.libraries().apply(slots, command, writer);
            case "script" -> {
                sendBatch();
                writer.sendToAll(command.arguments);
            }
            case "flushall", "flushdb" -> {
                if (command.name.equals("flushall") || context.target().takes(database)) {
                    flushShard(command);
                }
            }
            case "swapdb" -> {
                if (command.number(1) != command.number(2)
                        && (context.target().takes(command.number(1))
                                || context.target().takes(command.number(2)))) {
                    throw fullSyncFor(command);
                }
            }
            case "cluster", "sflush", "trimslots" -> throw fullSyncFor(command);
            default -> {
                if (command.name.startsWith("ft.") || command.name.startsWith("_ft.")) {
                    routeSearch(command);
                } else {
                    routeByDatabase(command);
                }
            }
        }
    }

    /** Changes of indexes are not forwarded, because {@link IndexCopy} copies the final definitions. */
    private void routeSearch(StreamCommand command) throws ToolException, FullSyncNeeded {
        Args change = RedisIndexCommands.translate(Args.of(command.arguments));
        indexes.apply(change);
        context.target().unusable().addCommand(change.toArrays());
        if (!StreamCommand.isSearchState(command.name)) {
            routeByDatabase(command);
        } else if (command.name.matches(".*drop(ifx)?")
                || (command.name.contains("drop") && command.option(2).equals("dd"))) {
            // The stream may lack the deletions of the indexed keys.
            throw fullSyncFor(command);
        } else if (command.name.matches(".*(syn|dict|config).*")) {
            context.omit("the source ran " + command.name.toUpperCase(Locale.ROOT) + ", which is not copied.");
        } else {
            reportOnce("indexes", "The source ran " + command + ". Its search indexes are copied in the Verify step.");
        }
    }

    private FullSyncNeeded fullSyncFor(StreamCommand command) throws ToolException {
        sendBatch();
        return new FullSyncNeeded("the source ran " + command);
    }

    private void flushShard(StreamCommand command) throws ToolException {
        sendBatch();
        context.requireOnlyCopiedKeys("the source ran " + command);
        context.report(
                "The source ran " + command + ". Deleting the copied keys of the slots " + Table.slots(slots) + ".");
        context.clear(slots, number -> command.name.equals("flushall") || number == database, writer);
        indexes.clear();
        stale.discardReads();
    }

    private void routeByDatabase(StreamCommand command) throws ToolException {
        long destination = command.destinationDatabase(database);
        if (command.name.equals("move") && context.target().takes(database)) {
            write(StreamCommand.of("UNLINK", command.arguments[1]));
        }
        if (!context.target().takes(destination)) {
            if (Key.of(destination, command.writtenKeys()).stream().allMatch(context::excludes)) {
                return;
            }
            reportOnce(
                    "db" + destination,
                    "Warning: the source ran " + command + " for database " + destination
                            + ", but a cluster has only database 0. The copy fails if that database has keys at the end.");
        } else if (database != destination || command.readsPatterns()) {
            stale.add(Key.of(destination, command.keys().subList(0, 1)));
        } else {
            for (StreamCommand part : command.split()) {
                write(part);
            }
        }
    }

    private void write(StreamCommand command) throws ToolException {
        List<Key> keys = Key.of(database, command.keys());
        if (keys.isEmpty()) {
            throw ToolException.failed("cannot copy " + command + ": it names no key");
        }
        int slot = keys.getFirst().slot();
        // A master also writes the keys of slots that it is importing, and deletes those of slots that it has given up.
        if (!slots.contains(slot)) {
            return;
        }
        if (keys.stream().anyMatch(context::excludes)) {
            writeWithoutExcluded(command, keys);
        } else if (command.isIrreproducible() && stale.canRepair(keys.getFirst())) {
            stale.add(keys.subList(0, 1));
        } else if (keys.size() > 1
                && context.target().watch().isClustered()
                && keys.stream().anyMatch(key -> key.slot() != slot)) {
            writeAcrossSlots(command, keys);
        } else if (!stale.absorbs(keys, offset)) {
            List<StreamCommand> batch = batches.computeIfAbsent(database, _ -> new ArrayList<>());
            batch.add(command);
            if (batch.size() >= ClusterWriter.BATCH_COMMANDS) {
                sendBatch();
            }
        }
    }

    /** Reproduces the command's effect on the keys that are not excluded. */
    private void writeWithoutExcluded(StreamCommand command, List<Key> keys) throws ToolException {
        StreamCommand removal = command.removal();
        if (removal != null && context.excludes(keys.getFirst())) {
            write(removal);
        } else {
            // The target lacks an input, so only the source has the result.
            stale.add(Key.of(database, command.writtenKeys()));
        }
        if (!ServerEngine.get().hasCommand(command.name)) {
            // Any argument of an unknown command may be another key, which the comparison must then check.
            Stream.of(command.arguments).skip(2).map(ByteText::of).forEach(context.changes()::add);
        }
    }

    private void writeAcrossSlots(StreamCommand command, List<Key> keys) throws ToolException {
        crossSlotCommands++;
        if (stale.absorbs(keys, offset)) {
            return;
        }
        if (crossSlotCommands > CROSS_SLOT_BURST && stale.canRepair(keys.getFirst())) {
            stale.add(keys);
            return;
        }
        sendBatch();
        if (stale.containsAny(keys) || !crossSlot.apply(command)) {
            stale.add(keys);
        }
    }

    private void sendBatch() throws ToolException {
        for (Map.Entry<Long, List<StreamCommand>> batch : batches.entrySet()) {
            send(batch.getKey(), batch.getValue());
        }
        batches.clear();
    }

    private void send(long selected, List<StreamCommand> batch) throws ToolException {
        writer.select((int) selected);
        List<Write> writes = batch.stream()
                .map(command -> new Write(HashSlot.of(command.keys().getFirst()), command.arguments))
                .toList();
        List<Reply> replies = writer.once(writes);
        boolean failures = false;
        for (int i = 0; i < batch.size(); i++) {
            StreamCommand command = batch.get(i);
            // A command that has succeeded may have read the key of an earlier one that has not.
            if (hasFailed(command, writes.get(i), replies.get(i))
                    || (failures && stale.containsAny(Key.of(selected, command.keys())))) {
                failures = true;
                stale.add(Key.of(selected, command.keys()));
            }
        }
    }

    /** Throws if reading the keys from the source would not help: the target is full, or the command's keys are unknown. */
    private boolean hasFailed(StreamCommand command, Write write, Reply reply) throws ToolException {
        if (!(reply instanceof Reply.Error(String error))) {
            // A target without import mode may have expired the key just before the source extended its TTL.
            return reply instanceof Reply.Int(long changed)
                    && changed == 0
                    && (command.name.equals("pexpireat") || command.name.equals("persist"));
        }
        if (error.startsWith("OOM") || !ServerEngine.get().hasCommand(command.name)) {
            throw writer.refusal(write, error);
        }
        if (!Retries.isTransient(error)) {
            reportOnce(
                    command.name,
                    "The target refused " + command + ": " + error.replaceFirst("(?s), with args beginning with.*", "")
                            + ". The keys of such commands are read from the source instead.");
        }
        return true;
    }

    private void reportOnce(String subject, String line) {
        if (reported.add(subject)) {
            context.report(line);
        }
    }
}
