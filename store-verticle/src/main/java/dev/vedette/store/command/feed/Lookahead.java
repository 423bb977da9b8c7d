package dev.vedette.store.command.feed;

import dev.vedette.commands.Args;
import dev.vedette.commands.CommandTable;
import dev.vedette.keyspace.Database;
import dev.vedette.keyspace.ElementGroup;
import dev.vedette.keyspace.KeyHash;
import dev.vedette.keyspace.Value;
import dev.vedette.keyspace.ValueType;
import dev.vedette.store.command.Command;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Parses several pipelined commands ahead and prefetches their keys.
 *
 * <p>A lookup in a large keyspace spends most of its time on cache misses: for the slot, the entry and, in a large
 * collection, the element. Loading these for a whole batch lets the misses overlap, so the commands then find their
 * data in the CPU cache. Semantics do not change: commands still run one at a time and in order, and if one blocks,
 * hands over or closes the connection, the rest remain unread input.
 *
 * <p>Used for one read of one connection at a time. Thread: the store's event loop.
 */
public final class Lookahead {

    /** With more commands, prefetched data would be evicted from the cache before it is used. */
    public static final int COMMANDS_MAX = 32;

    private final Args[] parsed = new Args[COMMANDS_MAX];
    /**
     * Each command's arguments: the element of {@link #parsed}, or a separate object if the command arrived in several
     * reads.
     */
    private final Args[] commands = new Args[COMMANDS_MAX];

    private final int[] starts = new int[COMMANDS_MAX];
    private final int[] ends = new int[COMMANDS_MAX];
    private final boolean[] canonical = new boolean[COMMANDS_MAX];
    private final long[] hashes = new long[COMMANDS_MAX];
    private final @Nullable Value[] found = new Value[COMMANDS_MAX];
    /** For each command, and later for each prefetched element, its key's index in {@link #found}. */
    private final int[] keys = new int[COMMANDS_MAX];

    private final int[] positions = new int[COMMANDS_MAX];
    private final int[] numbers = new int[COMMANDS_MAX];
    /** Whether an I/O loop parsed the commands, in which case {@link #numbers} and {@link #hashes} are already set. */
    private boolean prepared;

    private int count;
    private int at = -1;

    /** The highest {@link #count} of the earlier batches since {@link #clear}. */
    private int peakCount;

    /** Accumulates prefetched values so that the JIT cannot eliminate the loads. Never read. */
    private int unusedSum;

    public Lookahead() {
        for (int i = 0; i < COMMANDS_MAX; i++) {
            parsed[i] = new Args();
            commands[i] = parsed[i];
        }
    }

    /** Advances to the next parsed command. Returns false if there is none. */
    public boolean next() {
        if (at + 1 >= count) {
            return false;
        }
        at++;
        return true;
    }

    /**
     * Parses up to {@link #COMMANDS_MAX} commands.
     *
     * @return the result of parsing the first one. Unless it is COMMAND, the batch is empty and the parser has the
     *     details.
     */
    public RequestParser.Found fill(RequestParser parser, byte[] bytes, int from, int end) {
        peakCount = Math.max(peakCount, count);
        count = 0;
        at = -1;
        prepared = false;
        RequestParser.Found first = parser.parse(bytes, from, end, parsed[0]);
        if (first != RequestParser.Found.COMMAND) {
            return first;
        }
        add(parser, from);
        // A gathered command is a batch of its own, so that its caller always gets to release it.
        while (commands[0] == parsed[0] && count < COMMANDS_MAX && parser.next() < end) {
            int start = parser.next();
            if (!parser.parseAhead(bytes, start, end, parsed[count])) {
                // Parse it again later, because the preceding commands may change the limits that apply to it.
                break;
            }
            add(parser, start);
        }
        return first;
    }

    /** Loads the next commands that an I/O loop has parsed. There must be at least one, starting at {@code from}. */
    public RequestParser.Found fill(ParsedRead read, int from) {
        peakCount = Math.max(peakCount, count);
        at = -1;
        prepared = true;
        for (count = 0; count < COMMANDS_MAX && read.hasCommand(); count++) {
            read.nextCommand(parsed[count]);
            setCommand(parsed[count]);
            starts[count] = count == 0 ? from : ends[count - 1];
            ends[count] = read.commandEnd();
            canonical[count] = true;
            hashes[count] = read.keyHash();
            numbers[count] = read.commandNumber();
        }
        return RequestParser.Found.COMMAND;
    }

    /** Returns the hash of the first argument, which is the key for most commands. */
    public static long keyHash(Args args, boolean bySlot) {
        return args.count() > 1 ? Database.hash(bySlot, args.array(1), args.offset(1), args.length(1)) : 0;
    }

    private void add(RequestParser parser, int start) {
        setCommand(parser.args(parsed[count]));
        starts[count] = start;
        ends[count] = parser.next();
        canonical[count] = parser.isCanonical();
        count++;
    }

    private void setCommand(Args args) {
        // Usually unchanged, so skip the GC write barrier; see Call.begin.
        if (commands[count] != args) {
            commands[count] = args;
        }
    }

    /** Prefetches the keys and collection elements that the commands will access. */
    public void prefetch(Database database) {
        if (count < 2) {
            return;
        }
        // Consecutive commands often use the same key.
        int distinct = 0;
        boolean bySlot = database.keyspace().isBySlot();
        for (int i = 0; i < count; i++) {
            long hash = prepared ? hashes[i] : keyHash(commands[i], bySlot);
            if (distinct == 0 || hash != hashes[distinct - 1]) {
                hashes[distinct++] = hash;
            }
            keys[i] = distinct - 1;
        }
        database.prefetch(hashes, distinct, found);
        prefetchElements();
        Arrays.fill(found, 0, distinct, null);
    }

    private void prefetchElements() {
        int elements = 0;
        for (int i = 0; i < count; i++) {
            Value value = found[keys[i]];
            if (value != null && commands[i].count() > 2 && value.isWorthPrefetching()) {
                keys[elements] = keys[i];
                hashes[elements++] = elementHash(value, commands[i]);
            }
        }
        if (elements > 0) {
            prefetchGroups(elements);
        }
    }

    /**
     * Prefetches collection elements. Each step has its own loop, because a tighter loop keeps more loads in flight.
     */
    private void prefetchGroups(int elements) {
        // Allocate a new array: the GC write barrier for an old-generation array would make each store wait for its
        // load.
        ElementGroup[] groups = new ElementGroup[elements];
        for (int i = 0; i < elements; i++) {
            groups[i] = Objects.requireNonNull(found[keys[i]]).groupToPrefetch(hashes[i]);
        }
        int sum = 0;
        for (int i = 0; i < elements; i++) {
            sum += groups[i].prefetchFields();
        }
        for (int i = 0; i < elements; i++) {
            sum += groups[i].prefetchSlot(hashes[i]);
        }
        for (int i = 0; i < elements; i++) {
            positions[i] = groups[i].likelyPosition(hashes[i]);
        }
        for (int i = 0; i < elements; i++) {
            sum += groups[i].prefetchElement(positions[i]);
        }
        for (int i = 0; i < elements; i++) {
            sum += Objects.requireNonNull(found[keys[i]]).prefetchReferenced(groups[i], positions[i]);
        }
        unusedSum += sum;
    }

    /** Returns the hash of the argument that most commands on this type look up: the first field or member. */
    private static long elementHash(Value value, Args args) {
        int element = value.type() == ValueType.ZSET && args.count() > 3 ? 3 : 2;
        return KeyHash.of(args.array(element), args.offset(element), args.length(element));
    }

    /** Returns the current command's arguments. */
    public Args args() {
        return commands[at];
    }

    /** Returns the current command, or null if its name is unknown. */
    public @Nullable Command command(CommandTable<Command> table) {
        return prepared ? table.declared().get(numbers[at]) : table.find(commands[at]);
    }

    /** Returns the current command's start offset. */
    public int start() {
        return starts[at];
    }

    /** Returns the current command's end offset. */
    public int end() {
        return ends[at];
    }

    /** Returns whether the current command's bytes are canonical RESP. */
    public boolean isCanonical() {
        return canonical[at];
    }

    /** Returns whether the current command was gathered. Its original bytes are then gone, and the caller must release it. */
    public boolean isGathered() {
        return commands[at] != parsed[at];
    }

    /** Discards the commands and drops all references to input arrays, except to the long-lived {@code shared}. */
    @SuppressWarnings("ReferenceEquality")
    public void clear(byte[] shared) {
        // An incomplete command leaves references in the element after the batch.
        int used = Math.min(COMMANDS_MAX, Math.max(peakCount, count) + 1);
        for (int i = 0; i < used; i++) {
            if (commands[i] != parsed[i]) {
                commands[i] = parsed[i];
            }
            if (parsed[i].array(0) != null && parsed[i].array(0) != shared) {
                parsed[i].forget();
            }
        }
        peakCount = 0;
        count = 0;
        at = -1;
    }
}
