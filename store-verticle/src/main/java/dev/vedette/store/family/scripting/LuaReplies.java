package dev.vedette.store.family.scripting;

import dev.vedette.lua.Lua;
import dev.vedette.lua.LuaError;
import dev.vedette.lua.LuaMemory;
import dev.vedette.lua.LuaState;
import dev.vedette.lua.sandbox.Arguments;
import dev.vedette.lua.sandbox.TraversalBudget;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.syntax.Doubles;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Converts RESP replies to Lua values and back. */
final class LuaReplies {

    /** Field names of the tables that represent RESP types without a Lua equivalent. */
    private static final String ERROR = "err";

    private static final String STATUS = "ok";
    private static final String DOUBLE = "double";
    private static final String BIG_NUMBER = "big_number";
    private static final String VERBATIM = "verbatim_string";
    private static final String MAP = "map";
    private static final String SET = "set";
    /** Marks an error that the error statistics already include. */
    private static final String COUNTED = "ignore_error_stats_update";

    private static final int PIECE_BYTES = 16 * 1024;

    private LuaReplies() {}

    // ------------------------------------------------------------------ to Lua

    /** Pushes the error table for a command's error, marked as already counted in the statistics. */
    static void pushError(long thread, String text) {
        Lua.createTable(thread, 0, 2);
        Lua.push(thread, text);
        Lua.setField(thread, -2, ERROR);
        Lua.push(thread, true);
        Lua.setField(thread, -2, COUNTED);
    }

    /** Pushes the error table for an error that did not come from a command. */
    static void pushOwnError(long thread, String text) {
        Lua.createTable(thread, 0, 1);
        Lua.push(thread, text);
        Lua.setField(thread, -2, ERROR);
    }

    /** Returns the error text with a code, adding ERR if necessary, and without leading or trailing line breaks. */
    static String withCode(String text) {
        String bare = text.startsWith("-") ? text.substring(1) : text;
        int start = 0;
        int end = bare.length();
        while (start < end && isLineBreak(bare.charAt(start))) {
            start++;
        }
        while (start < end && isLineBreak(bare.charAt(end - 1))) {
            end--;
        }
        String line = bare.substring(start, end);
        return text.startsWith("-") && bare.indexOf(' ') >= 0 ? line : "ERR " + line;
    }

    private static boolean isLineBreak(int c) {
        return c == '\r' || c == '\n';
    }

    /** Pushes the reply. Needs 5 free stack slots; a function that a script has called starts with 20. */
    static void push(LuaMemory memory, long thread, NestedReply resp) throws LuaError {
        new Reader(memory, thread, resp).value();
    }

    /** Parses RESP without validation, because this server wrote it. */
    private static final class Reader {
        /** The approximate size of a table slot. */
        private static final int SLOT_BYTES = 16;

        private final LuaMemory memory;
        private final long thread;
        private final NestedReply resp;

        Reader(LuaMemory memory, long thread, NestedReply resp) {
            this.memory = memory;
            this.thread = thread;
            this.resp = resp;
        }

        void value() throws LuaError {
            char type = (char) resp.next();
            switch (type) {
                case '+' -> tagged(STATUS);
                case '-' -> pushError(thread, withCode("-" + line()));
                case ':' -> Lua.push(thread, (double) number());
                case '$' -> bulk();
                case '*', '>' -> array();
                case '_' -> {
                    line();
                    Lua.pushNil(thread);
                }
                case '#' -> Lua.push(thread, line().equals("t"));
                case ',' -> {
                    Lua.createTable(thread, 0, 1);
                    Lua.push(thread, real(line()));
                    Lua.setField(thread, -2, DOUBLE);
                }
                case '(' -> tagged(BIG_NUMBER);
                case '=' -> verbatim();
                case '%' -> map();
                case '~' -> set();
                case '|' -> attribute();
                default -> throw new IllegalStateException("unknown RESP type: " + type);
            }
        }

        /** Reads the size of an aggregate, and reserves stack space for its tables, one key and one value. */
        private int aggregateSize() throws LuaError {
            if (!Lua.checkStack(thread, 8)) {
                throw new IllegalStateException("the reply does not fit on the Lua stack");
            }
            int count = (int) number();
            memory.reserve((count + 1L) * SLOT_BYTES);
            return count;
        }

        private String line() {
            StringBuilder text = new StringBuilder();
            for (byte b = resp.next(); b != '\r'; b = resp.next()) {
                text.append((char) (b & 0xff));
            }
            resp.next();
            return text.toString();
        }

        private long number() {
            byte first = resp.next();
            long value = 0;
            for (byte b = first == '-' ? resp.next() : first; b != '\r'; b = resp.next()) {
                value = value * 10 + b - '0';
            }
            resp.next();
            return first == '-' ? -value : value;
        }

        /** Pushes a string, and skips the line break after it. */
        private void string(int length) throws LuaError {
            resp.pushString(memory, thread, length);
            resp.next();
            resp.next();
        }

        private static double real(String text) {
            byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
            return Doubles.parse(bytes, 0, bytes.length);
        }

        private void tagged(String field) {
            Lua.createTable(thread, 0, 1);
            Lua.push(thread, line());
            Lua.setField(thread, -2, field);
        }

        private void bulk() throws LuaError {
            int length = (int) number();
            if (length < 0) {
                Lua.push(thread, false);
                return;
            }
            string(length);
        }

        private void array() throws LuaError {
            int count = aggregateSize();
            if (count < 0) {
                Lua.push(thread, false);
                return;
            }
            Lua.createTable(thread, count, 0);
            for (int i = 1; i <= count; i++) {
                value();
                Lua.rawSet(thread, -2, i);
            }
        }

        private void verbatim() throws LuaError {
            int length = (int) number();
            Lua.createTable(thread, 0, 1);
            Lua.createTable(thread, 0, 2);
            resp.pushString(memory, thread, 3);
            resp.next();
            string(length - 4);
            Lua.setField(thread, -3, "string");
            Lua.setField(thread, -2, "format");
            Lua.setField(thread, -2, VERBATIM);
        }

        private void map() throws LuaError {
            int pairs = aggregateSize();
            Lua.createTable(thread, 0, 1);
            Lua.createTable(thread, 0, pairs);
            for (int i = 0; i < pairs; i++) {
                value();
                value();
                put();
            }
            Lua.setField(thread, -2, MAP);
        }

        private void set() throws LuaError {
            int count = aggregateSize();
            Lua.createTable(thread, 0, 1);
            Lua.createTable(thread, 0, count);
            for (int i = 0; i < count; i++) {
                value();
                Lua.push(thread, true);
                put();
            }
            Lua.setField(thread, -2, SET);
        }

        /** Pops a key and a value into the table below them. An entry with a nil key is dropped. */
        private void put() {
            if (Lua.type(thread, -2) == Lua.NIL) {
                Lua.setTop(thread, -3);
            } else {
                Lua.rawSet(thread, -3);
            }
        }

        /** Skips an attribute and pushes the reply that follows it. */
        private void attribute() throws LuaError {
            int pairs = aggregateSize();
            for (int i = 0; i < 2 * pairs; i++) {
                value();
                Lua.setTop(thread, -2);
            }
            value();
        }
    }

    // ------------------------------------------------------------------ from Lua

    /** Writes the top value of the state's script thread as a reply. */
    static void write(LuaState state, Replies out, int scriptProtocol) {
        new Writer(state, out, scriptProtocol).write();
    }

    /** Walks nested tables iteratively, because the script controls their depth. */
    private static final class Writer {
        private static final int MAX_MOVES_PER_BYTE = 16;
        private static final int SHORT_LIST_LENGTH = 8;
        private static final int SCANNED_TABLES_MAX = 8;

        private enum Kind {
            ARRAY,
            MAP,
            MAP_VALUE,
            SET
        }

        private final long thread;
        private final Replies out;
        private final int scriptProtocol;

        private Kind[] kinds = new Kind[8];
        private int[] marks = new int[8];
        private int[] counts = new int[8];
        private int depth;

        private final TraversalBudget budget;
        private final long maxBytes;
        private long stringBytes;
        private int scannedTables;
        /** Closing an aggregate inserts its header, which moves all bytes of its elements. */
        private long movedBytes;

        Writer(LuaState state, Replies out, int scriptProtocol) {
            this.thread = state.thread();
            this.budget = new TraversalBudget(state);
            this.maxBytes = state.maxBytes();
            this.out = out;
            this.scriptProtocol = scriptProtocol;
        }

        void write() {
            value();
            while (depth > 0) {
                if (!budget.tryVisit() || stringBytes > maxBytes || movedBytes > MAX_MOVES_PER_BYTE * maxBytes) {
                    abort();
                    return;
                }
                step(depth - 1);
            }
        }

        /** Replaces the partial reply with an error. */
        private void abort() {
            out.discard(marks[0]);
            out.error("ERR the script's reply is too large");
        }

        private void pop(int values) {
            Lua.setTop(thread, -1 - values);
        }

        private void step(int level) {
            switch (kinds[level]) {
                case ARRAY -> {
                    Lua.rawGet(thread, -1, counts[level] + 1);
                    if (Lua.type(thread, -1) == Lua.NIL) {
                        out.closeArray(close(2), counts[level]);
                    } else {
                        counts[level]++;
                        value();
                    }
                }
                case MAP -> {
                    if (Lua.next(thread, -2)) {
                        kinds[level] = Kind.MAP_VALUE;
                        Lua.copy(thread, -2);
                        value();
                    } else {
                        out.closeMap(close(1), counts[level]);
                    }
                }
                case MAP_VALUE -> {
                    kinds[level] = Kind.MAP;
                    counts[level]++;
                    value();
                }
                case SET -> {
                    if (Lua.next(thread, -2)) {
                        pop(1);
                        counts[level]++;
                        Lua.copy(thread, -1);
                        value();
                    } else {
                        out.closeSet(close(1), counts[level]);
                    }
                }
            }
        }

        /** Leaves the innermost aggregate, and returns its mark. */
        private int close(int values) {
            pop(values);
            movedBytes += out.bytesSince(marks[--depth]);
            return marks[depth];
        }

        private void open(Kind kind) {
            if (depth == kinds.length) {
                kinds = Arrays.copyOf(kinds, depth * 2);
                marks = Arrays.copyOf(marks, depth * 2);
                counts = Arrays.copyOf(counts, depth * 2);
            }
            kinds[depth] = kind;
            marks[depth] = out.open();
            counts[depth++] = 0;
        }

        /** Writes and pops the top value, or opens an aggregate and leaves its table on the stack. */
        private void value() {
            if (!Lua.checkStack(thread, 5)) {
                out.error("ERR reached lua stack limit");
                pop(1);
                return;
            }
            switch (Lua.type(thread, -1)) {
                case Lua.STRING -> string();
                case Lua.NUMBER -> out.integer(integer(Lua.number(thread, -1)));
                case Lua.BOOLEAN -> bool(Lua.isTrue(thread, -1));
                case Lua.TABLE -> {
                    table();
                    return;
                }
                default -> out.nil();
            }
            pop(1);
        }

        /** Writes the top string in pieces, so that a long one is never copied whole to the heap. */
        private void string() {
            MemorySegment text = Arguments.stringView(thread, -1);
            stringBytes += text.byteSize();
            byte[] piece = new byte[(int) Math.min(text.byteSize(), PIECE_BYTES)];
            out.beginBulk(text.byteSize());
            for (long at = 0; at < text.byteSize(); at += piece.length) {
                int count = (int) Math.min(piece.length, text.byteSize() - at);
                MemorySegment.copy(text, ValueLayout.JAVA_BYTE, at, piece, 0, count);
                out.bulkPart(piece, 0, count);
            }
            out.endBulk();
        }

        private byte[] text() {
            byte[] text = Arguments.string(thread, -1);
            stringBytes += text.length;
            return text;
        }

        /** Converts like C on x86-64: NaN and out-of-range values become {@link Long#MIN_VALUE}. */
        private static long integer(double number) {
            long value = (long) number;
            return Double.isNaN(number) || value == Long.MAX_VALUE ? Long.MIN_VALUE : value;
        }

        private void bool(boolean value) {
            if (scriptProtocol == 3) {
                out.bool(value);
            } else if (value) {
                out.integer(1);
            } else {
                out.nil();
            }
        }

        /** Pushes a field of the top table and returns true if it has the given type; otherwise pushes nothing. */
        private boolean field(String name, int type) {
            Lua.getField(thread, -1, name);
            if (Lua.type(thread, -1) == type) {
                return true;
            }
            pop(1);
            return false;
        }

        /** Returns whether the top table is short and has only numeric keys. That takes fewer calls than looking up each special field. */
        private boolean isShortList() {
            Lua.pushNil(thread);
            for (int i = 0; i <= SHORT_LIST_LENGTH; i++) {
                if (!Lua.next(thread, -2)) {
                    return true;
                }
                pop(1);
                if (Lua.type(thread, -1) != Lua.NUMBER) {
                    break;
                }
            }
            pop(1);
            return false;
        }

        private void table() {
            // A scan also visits the empty slots of a table that was large, so only a reply's first tables get one.
            if (scannedTables++ < SCANNED_TABLES_MAX && isShortList()) {
                open(Kind.ARRAY);
            } else if (field(ERROR, Lua.STRING)) {
                String text = new String(text(), StandardCharsets.ISO_8859_1);
                pop(1);
                boolean counted = field(COUNTED, Lua.BOOLEAN);
                out.error(text, counted && Lua.isTrue(thread, -1));
                pop(counted ? 2 : 1);
            } else if (field(STATUS, Lua.STRING)) {
                line('+');
                pop(2);
            } else if (field(DOUBLE, Lua.NUMBER)) {
                out.dbl(Lua.number(thread, -1));
                pop(2);
            } else if (field(BIG_NUMBER, Lua.STRING)) {
                if (out.protocol() == 3) {
                    line('(');
                } else {
                    out.bulk(oneLine(text()));
                }
                pop(2);
            } else if (!verbatim()) {
                aggregate();
            }
        }

        private static byte[] oneLine(byte[] text) {
            for (int i = 0; i < text.length; i++) {
                if (isLineBreak(text[i])) {
                    text[i] = ' ';
                }
            }
            return text;
        }

        private void line(char sign) {
            byte[] text = oneLine(text());
            byte[] line = new byte[text.length + 3];
            line[0] = (byte) sign;
            System.arraycopy(text, 0, line, 1, text.length);
            line[line.length - 2] = '\r';
            line[line.length - 1] = '\n';
            out.raw(line, 0, line.length);
        }

        private boolean verbatim() {
            if (!field(VERBATIM, Lua.TABLE)) {
                return false;
            }
            if (field("format", Lua.STRING)) {
                String format = new String(text(), StandardCharsets.ISO_8859_1) + "   ";
                pop(1);
                if (field("string", Lua.STRING)) {
                    out.verbatim(format.substring(0, 3), text());
                    pop(3);
                    return true;
                }
            }
            pop(1);
            return false;
        }

        private void aggregate() {
            if (field(MAP, Lua.TABLE)) {
                Lua.remove(thread, -2);
                Lua.pushNil(thread);
                open(Kind.MAP);
            } else if (field(SET, Lua.TABLE)) {
                Lua.remove(thread, -2);
                Lua.pushNil(thread);
                open(Kind.SET);
            } else {
                open(Kind.ARRAY);
            }
        }
    }
}
