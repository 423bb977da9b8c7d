package dev.vedette.store.connection;

import dev.vedette.store.command.Command;
import dev.vedette.store.command.CommandTable;
import dev.vedette.store.keyspace.Database;
import dev.vedette.store.keyspace.ElementGroup;
import dev.vedette.store.keyspace.KeyHash;
import dev.vedette.store.keyspace.Value;
import dev.vedette.store.keyspace.ValueType;
import dev.vedette.store.session.Args;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The next commands of a pipeline, parsed before the first of them runs.
 *
 * <p>A lookup in a large keyspace mostly waits for memory: for the slot, then for the entry, then for a large
 * collection's element. Knowing the next commands, their keys are read one after the other without using what comes, so
 * that the processor waits for many of them at once; when the commands run, one by one and in order, they find what they
 * need in its cache. Nothing else changes: a command that ends the run (it blocks, hands the connection over, closes it)
 * leaves the ones behind it as unread bytes.
 *
 * <p>Used for one read of one connection at a time, on the event loop.
 */
final class Lookahead {

    /** More would push each other out of the cache before they run. */
    static final int COMMANDS_MAX = 32;

    private final Args[] parsed = new Args[COMMANDS_MAX];
    /** The parsed ones, but for a command that came in pieces, which has arguments of its own. */
    private final Args[] commands = new Args[COMMANDS_MAX];

    private final int[] starts = new int[COMMANDS_MAX];
    private final int[] ends = new int[COMMANDS_MAX];
    private final boolean[] canonical = new boolean[COMMANDS_MAX];
    private final long[] hashes = new long[COMMANDS_MAX];
    private final @Nullable Value[] found = new Value[COMMANDS_MAX];
    /** For each command, or each element that is read ahead: its key's index in {@link #found}. */
    private final int[] keys = new int[COMMANDS_MAX];

    private final int[] places = new int[COMMANDS_MAX];
    private final int[] numbers = new int[COMMANDS_MAX];
    /** An I/O loop has parsed the commands: {@link #numbers} and {@link #hashes} are known. */
    private boolean prepared;

    private int count;
    private int at = -1;
    /** Nobody asks for this; it keeps the reading from being optimized away. */
    private int unusedSum;

    Lookahead() {
        for (int i = 0; i < COMMANDS_MAX; i++) {
            parsed[i] = new Args();
            commands[i] = parsed[i];
        }
    }

    /** Goes on to the next command that is there. */
    boolean next() {
        if (at + 1 >= count) {
            return false;
        }
        at++;
        return true;
    }

    /**
     * Parses what comes next, up to {@link #COMMANDS_MAX} commands.
     *
     * @return what the first is: if it is no command, there is none here, and the parser tells more
     */
    RequestParser.Found fill(RequestParser parser, byte[] bytes, int from, int end) {
        count = 0;
        at = -1;
        prepared = false;
        RequestParser.Found first = parser.parse(bytes, from, end, parsed[0]);
        if (first != RequestParser.Found.COMMAND) {
            return first;
        }
        add(parser, from);
        while (count < COMMANDS_MAX && parser.next() < end) {
            int start = parser.next();
            if (parser.parse(bytes, start, end, parsed[count]) != RequestParser.Found.COMMAND) {
                // It is parsed again when its turn comes: the commands before may change what it means.
                parser.reset();
                break;
            }
            add(parser, start);
        }
        return first;
    }

    /** Takes the next commands that an I/O loop has parsed, of which there is at least one; it begins at {@code from}. */
    RequestParser.Found fill(ParsedRead read, int from) {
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

    /** The hash of the first argument, which is the key of most commands. */
    static long keyHash(Args args) {
        return args.count() > 1 ? KeyHash.of(args.array(1), args.offset(1), args.length(1)) : 0;
    }

    private void add(RequestParser parser, int start) {
        setCommand(parser.args(parsed[count]));
        starts[count] = start;
        ends[count] = parser.next();
        canonical[count] = parser.isCanonical();
        count++;
    }

    private void setCommand(Args args) {
        // Mostly the same as last time; see Call.begin.
        if (commands[count] != args) {
            commands[count] = args;
        }
    }

    /** Brings what the commands will look for into the processor's cache. */
    void warm(Database database) {
        if (count < 2) {
            return;
        }
        // Commands in a row often have the same key.
        int distinct = 0;
        for (int i = 0; i < count; i++) {
            long hash = prepared ? hashes[i] : keyHash(commands[i]);
            if (distinct == 0 || hash != hashes[distinct - 1]) {
                hashes[distinct++] = hash;
            }
            keys[i] = distinct - 1;
        }
        database.warm(hashes, distinct, found);
        warmElements();
        Arrays.fill(found, 0, distinct, null);
    }

    private void warmElements() {
        int elements = 0;
        for (int i = 0; i < count; i++) {
            Value value = found[keys[i]];
            if (value != null && commands[i].count() > 2 && value.isWorthWarming()) {
                keys[elements] = keys[i];
                hashes[elements++] = elementHash(value, commands[i]);
            }
        }
        if (elements > 0) {
            warmGroups(elements);
        }
    }

    /** Each step is a loop of its own: the shorter a loop, the more of its reads are under way at once. */
    private void warmGroups(int elements) {
        // A new array: each store into an old one would wait for its read, in the collector's write barrier.
        ElementGroup[] groups = new ElementGroup[elements];
        for (int i = 0; i < elements; i++) {
            groups[i] = Objects.requireNonNull(found[keys[i]]).groupToWarm(hashes[i]);
        }
        int sum = 0;
        for (int i = 0; i < elements; i++) {
            sum += groups[i].warmFields();
        }
        for (int i = 0; i < elements; i++) {
            sum += groups[i].warmSlot(hashes[i]);
        }
        for (int i = 0; i < elements; i++) {
            places[i] = groups[i].likelyPlace(hashes[i]);
        }
        for (int i = 0; i < elements; i++) {
            sum += groups[i].warmElement(places[i]);
        }
        unusedSum += sum;
    }

    /** The hash of what most commands on such a value look for in it first. */
    private static long elementHash(Value value, Args args) {
        int element = value.type() == ValueType.ZSET && args.count() > 3 ? 3 : 2;
        return KeyHash.of(args.array(element), args.offset(element), args.length(element));
    }

    /** The arguments of the present command. */
    Args args() {
        return commands[at];
    }

    /** The present command, or null if the table has none of its name. */
    @Nullable
    Command command(CommandTable table) {
        return prepared ? table.declared().get(numbers[at]) : table.find(commands[at]);
    }

    /** Where the present command begins. */
    int start() {
        return starts[at];
    }

    /** Where the present command ends. */
    int end() {
        return ends[at];
    }

    /** Whether the present command is exactly what an encoder would write. */
    boolean isCanonical() {
        return canonical[at];
    }

    /** Whether the present command's bytes are gone because it came in pieces. */
    boolean cameInPieces() {
        return commands[at] != parsed[at];
    }

    /** Forgets the commands, and all arrays that they stood in but {@code shared}, which is there anyway. */
    void clear(byte[] shared) {
        for (int i = 0; i < count; i++) {
            if (commands[i] != parsed[i]) {
                commands[i] = parsed[i];
            } else if (parsed[i].array(0) != shared) {
                parsed[i].forget();
            }
        }
        count = 0;
        at = -1;
    }
}
