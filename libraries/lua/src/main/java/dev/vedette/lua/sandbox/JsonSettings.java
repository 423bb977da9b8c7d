package dev.vedette.lua.sandbox;

import dev.vedette.lua.Lua;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/**
 * The settings of one {@code cjson} table. They live in a Lua userdata, so that tables from {@code cjson.new()} count towards
 * the memory limit and are garbage-collected.
 */
record JsonSettings(MemorySegment memory) {

    static final int MAX_PRECISION = 14;

    /** The metatable field that marks an array, and the registry key of the metatable for decoded arrays. */
    static final String ARRAY_MARK = "__is_cjson_array";

    /** The settings with their defaults. Booleans are 0 or 1. */
    enum Setting {
        SPARSE_BECOMES_OBJECT(0),
        SPARSE_RATIO(2),
        SPARSE_SAFE(10),
        ENCODE_MAX_DEPTH(1000),
        DECODE_MAX_DEPTH(1000),
        PRECISION(MAX_PRECISION),
        KEEP_BUFFER(1),
        /** For NaN and infinity: 0 raises an error, 1 writes them as text, 2 writes null. */
        ENCODE_INVALID_NUMBERS(0),
        DECODE_INVALID_NUMBERS(1),
        /** Whether decoded arrays get a metatable that makes them encode as arrays again, even when empty. */
        MARK_ARRAYS(0);

        private final int defaultValue;

        Setting(int defaultValue) {
            this.defaultValue = defaultValue;
        }
    }

    /** Pushes a userdata with the default settings. */
    static void pushDefaults(long thread) {
        Setting[] all = Setting.values();
        Lua.newUserdata(thread, (long) all.length * Integer.BYTES);
        JsonSettings settings = new JsonSettings(Lua.userdata(thread, -1));
        for (Setting setting : all) {
            settings.set(setting, setting.defaultValue);
        }
    }

    @SuppressWarnings("EnumOrdinal")
    int get(Setting setting) {
        return memory.getAtIndex(ValueLayout.JAVA_INT, setting.ordinal());
    }

    @SuppressWarnings("EnumOrdinal")
    void set(Setting setting, int value) {
        memory.setAtIndex(ValueLayout.JAVA_INT, setting.ordinal(), value);
    }
}
