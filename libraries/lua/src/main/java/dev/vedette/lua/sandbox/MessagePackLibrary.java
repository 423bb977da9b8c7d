package dev.vedette.lua.sandbox;

import dev.vedette.lua.Lua;
import dev.vedette.lua.LuaBuffer;
import dev.vedette.lua.LuaError;
import dev.vedette.lua.LuaState;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/** The {@code cmsgpack} library: MessagePack encoding and decoding. */
final class MessagePackLibrary {

    /** Tables nested deeper are encoded as nil, which ends cycles. */
    private static final int NESTING_MAX = 16;

    private final LuaState state;
    private final long main;

    MessagePackLibrary(LuaState state) {
        this.state = state;
        this.main = state.main();
    }

    /** Defines the global variable. */
    void define() {
        Lua.createTable(main, 0, 8);
        state.define("pack", this::pack);
        state.define("unpack", thread -> unpack(thread, "unpack", 0, 0));
        state.define("unpack_one", thread -> unpack(thread, "unpack_one", 1, option(thread, 2, "unpack_one")));
        state.define(
                "unpack_limit",
                thread -> unpack(
                        thread,
                        "unpack_limit",
                        (long) Arguments.number(thread, 2, "unpack_limit"),
                        option(thread, 3, "unpack_limit")));
        text("_NAME", "cmsgpack");
        text("_VERSION", "lua-cmsgpack 0.4.0");
        text("_COPYRIGHT", "Copyright (C) 2012, Salvatore Sanfilippo");
        text("_DESCRIPTION", "MessagePack C implementation for Lua");
        Lua.setField(main, Lua.GLOBALS, "cmsgpack");
    }

    private void text(String name, String value) {
        Lua.push(main, value);
        Lua.setField(main, -2, name);
    }

    private static long option(long thread, int argument, String function) throws LuaError {
        return Arguments.isAbsent(thread, argument) ? 0 : (long) Arguments.number(thread, argument, function);
    }

    // ------------------------------------------------------------------ packing

    private int pack(long thread) throws LuaError {
        int count = Lua.top(thread);
        if (count == 0) {
            throw LuaError.argument(0, "pack", "MessagePack pack needs input.");
        }
        Packer packer = new Packer(state, thread);
        for (int i = 1; i <= count; i++) {
            checkStack(thread);
            Lua.copy(thread, i);
            packer.value(0);
        }
        packer.out.push(thread);
        return 1;
    }

    private static void checkStack(long thread) throws LuaError {
        if (!Lua.checkStack(thread, 4)) {
            throw LuaError.at("stack overflow");
        }
    }

    private static final class Packer {
        private final long thread;
        private final LuaBuffer out;
        private final TraversalBudget budget;

        Packer(LuaState state, long thread) {
            this.out = new LuaBuffer(state);
            this.budget = new TraversalBudget(state);
            this.thread = thread;
        }

        private void bigEndian(long value, int bytes) throws LuaError {
            for (int i = bytes - 1; i >= 0; i--) {
                out.add((int) (value >>> 8 * i));
            }
        }

        private void head(int type, long value, int bytes) throws LuaError {
            out.add(type);
            bigEndian(value, bytes);
        }

        /** Encodes the top value and pops it. */
        void value(int level) throws LuaError {
            budget.visit();
            switch (Lua.type(thread, -1)) {
                case Lua.STRING -> string(Arguments.stringView(thread, -1));
                case Lua.BOOLEAN -> out.add(Lua.isTrue(thread, -1) ? 0xc3 : 0xc2);
                case Lua.NUMBER -> number(Lua.number(thread, -1));
                case Lua.TABLE -> {
                    if (level == NESTING_MAX) {
                        out.add(0xc0);
                    } else {
                        table(level);
                    }
                }
                default -> out.add(0xc0);
            }
            Lua.setTop(thread, -2);
        }

        private void string(MemorySegment bytes) throws LuaError {
            int length = Math.toIntExact(bytes.byteSize());
            if (length < 32) {
                out.add(0xa0 | length);
            } else if (length <= 0xff) {
                head(0xd9, length, 1);
            } else if (length <= 0xffff) {
                head(0xda, length, 2);
            } else {
                head(0xdb, length, 4);
            }
            out.add(bytes, 0, length);
        }

        private void number(double number) throws LuaError {
            if (number == (long) number && number < 0x1p63) {
                integer((long) number);
            } else if (number == (float) number) {
                head(0xca, Float.floatToRawIntBits((float) number), 4);
            } else {
                head(0xcb, Double.doubleToRawLongBits(number), 8);
            }
        }

        private void integer(long n) throws LuaError {
            if (n >= -32 && n <= 127) {
                out.add((int) n);
            } else if (n >= 0) {
                if (n <= 0xff) {
                    head(0xcc, n, 1);
                } else if (n <= 0xffff) {
                    head(0xcd, n, 2);
                } else if (n <= 0xffffffffL) {
                    head(0xce, n, 4);
                } else {
                    head(0xcf, n, 8);
                }
            } else if (n >= Byte.MIN_VALUE) {
                head(0xd0, n, 1);
            } else if (n >= Short.MIN_VALUE) {
                head(0xd1, n, 2);
            } else if (n >= Integer.MIN_VALUE) {
                head(0xd2, n, 4);
            } else {
                head(0xd3, n, 8);
            }
        }

        private void table(int level) throws LuaError {
            checkStack(thread);
            int fields = fields();
            if (fields < 0) {
                int length = -1 - fields;
                aggregate(0x90, 0xdc, length);
                for (int i = 1; i <= length; i++) {
                    Lua.rawGet(thread, -1, i);
                    value(level + 1);
                }
                return;
            }
            aggregate(0x80, 0xde, fields);
            Lua.pushNil(thread);
            while (Lua.next(thread, -2)) {
                Lua.copy(thread, -2);
                value(level + 1);
                value(level + 1);
            }
        }

        private void aggregate(int small, int large, int count) throws LuaError {
            if (count <= 15) {
                out.add(small | count);
            } else if (count <= 0xffff) {
                head(large, count, 2);
            } else {
                head(large + 1, count, 4);
            }
        }

        /** Returns the number of entries n, or {@code -1 - n} if the keys are exactly 1 to n. */
        private int fields() throws LuaError {
            int count = 0;
            double max = 0;
            boolean array = true;
            Lua.pushNil(thread);
            while (Lua.next(thread, -2)) {
                Lua.setTop(thread, -2);
                count++;
                if (Lua.type(thread, -1) == Lua.NUMBER) {
                    double key = Lua.number(thread, -1);
                    array &= key > 0 && key == (int) key;
                    max = Math.max(max, key);
                } else {
                    array = false;
                }
            }
            return array && max == count ? -1 - count : count;
        }
    }

    // ------------------------------------------------------------------ unpacking

    private int unpack(long thread, String function, long limit, long offset) throws LuaError {
        MemorySegment data = Arguments.view(thread, 1, function);
        boolean all = limit == 0 && offset == 0;
        if (offset < 0 || limit < 0) {
            throw LuaError.at(
                    "Invalid request to unpack with offset of " + offset + " and limit of " + data.byteSize() + ".");
        }
        if (offset > data.byteSize()) {
            throw LuaError.at("Start offset " + offset + " greater than input length " + data.byteSize() + ".");
        }
        Lua.setTop(thread, 1);
        Unpacker unpacker = new Unpacker(state, thread, data, (int) offset);
        int count = 0;
        while (unpacker.at < data.byteSize() && (all || count < limit)) {
            checkStack(thread);
            unpacker.value();
            count++;
        }
        if (all) {
            return count;
        }
        checkStack(thread);
        Lua.push(thread, unpacker.at == data.byteSize() ? -1 : unpacker.at);
        Lua.insert(thread, 2);
        return count + 1;
    }

    private static final class Unpacker {
        private final long thread;
        private final MemorySegment data;
        private final LuaState state;
        private int at;
        private int depth;

        Unpacker(LuaState state, long thread, MemorySegment data, int at) {
            this.state = state;
            this.thread = thread;
            this.data = data;
            this.at = at;
        }

        private void need(long bytes) throws LuaError {
            if (data.byteSize() - at < bytes) {
                throw LuaError.at("Missing bytes in input.");
            }
        }

        private long unsigned(int bytes) throws LuaError {
            need(bytes);
            long value = 0;
            for (int i = 0; i < bytes; i++) {
                value = value << 8 | data.get(ValueLayout.JAVA_BYTE, at++) & 0xff;
            }
            return value;
        }

        private long signed(int bytes) throws LuaError {
            int unused = 64 - 8 * bytes;
            return unsigned(bytes) << unused >> unused;
        }

        /** Reads one value and pushes it. Needs one free stack slot. */
        void value() throws LuaError {
            state.countWork(1);
            int type = (int) unsigned(1);
            switch (type) {
                case 0xc0 -> Lua.pushNil(thread);
                case 0xc2 -> Lua.push(thread, false);
                case 0xc3 -> Lua.push(thread, true);
                case 0xca -> Lua.push(thread, (double) Float.intBitsToFloat((int) unsigned(4)));
                case 0xcb -> Lua.push(thread, Double.longBitsToDouble(unsigned(8)));
                case 0xcc, 0xcd, 0xce -> Lua.push(thread, (double) unsigned(1 << type - 0xcc));
                case 0xcf -> {
                    long value = unsigned(8);
                    Lua.push(thread, value >= 0 ? value : (value >>> 1 | value & 1) * 2.0);
                }
                case 0xd0, 0xd1, 0xd2, 0xd3 -> Lua.push(thread, (double) signed(1 << type - 0xd0));
                case 0xd9, 0xda, 0xdb -> string(unsigned(1 << type - 0xd9));
                case 0xdc, 0xdd -> array(unsigned(2 << type - 0xdc));
                case 0xde, 0xdf -> map(unsigned(2 << type - 0xde));
                default -> small(type);
            }
        }

        private void small(int type) throws LuaError {
            if (type < 0x80) {
                Lua.push(thread, type);
            } else if (type >= 0xe0) {
                Lua.push(thread, (byte) type);
            } else if (type < 0x90) {
                map(type & 0xf);
            } else if (type < 0xa0) {
                array(type & 0xf);
            } else if (type < 0xc0) {
                string(type & 0x1f);
            } else {
                throw LuaError.at("Bad data format in input.");
            }
        }

        private void string(long length) throws LuaError {
            need(length);
            state.memory().reserve(length);
            Lua.push(thread, data, at, (int) length);
            at += (int) length;
        }

        private void array(long length) throws LuaError {
            TraversalBudget.checkDepth(++depth);
            checkStack(thread);
            Lua.createTable(thread, 0, 0);
            for (int i = 1; i <= length; i++) {
                value();
                Lua.rawSet(thread, -2, i);
            }
            depth--;
        }

        private void map(long pairs) throws LuaError {
            TraversalBudget.checkDepth(++depth);
            checkStack(thread);
            Lua.createTable(thread, 0, 0);
            for (long i = 0; i < pairs; i++) {
                value();
                value();
                int key = Lua.type(thread, -2);
                if (key == Lua.NIL) {
                    throw LuaError.at("table index is nil");
                }
                if (key == Lua.NUMBER && Double.isNaN(Lua.number(thread, -2))) {
                    throw LuaError.at("table index is NaN");
                }
                Lua.rawSet(thread, -3);
            }
            depth--;
        }
    }
}
