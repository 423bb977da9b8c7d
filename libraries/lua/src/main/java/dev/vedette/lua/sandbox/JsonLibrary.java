package dev.vedette.lua.sandbox;

import dev.vedette.lua.Lua;
import dev.vedette.lua.LuaError;
import dev.vedette.lua.LuaState;
import dev.vedette.lua.sandbox.JsonSettings.Setting;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/** The {@code cjson} library. Settings persist between scripts, as in Redis. */
final class JsonLibrary {

    private static final String[] OFF_ON = {"off", "on"};
    private static final String[] OFF_ON_NULL = {"off", "on", "null"};

    private interface Function {
        int call(long thread, JsonSettings settings) throws LuaError;
    }

    private final LuaState state;
    /** C function pointers by name. Each closure has its table's settings as its upvalue. */
    private final Map<String, Long> functions = new LinkedHashMap<>();

    JsonLibrary(LuaState state) {
        this.state = state;
    }

    /** Defines the global variable, and adds the metatable of arrays to the helper table on top of the main stack. Call once. */
    void define() {
        function("encode", (thread, settings) -> {
            requireOneArgument(thread, "encode");
            new JsonEncoder(state, thread, settings).encode();
            return 1;
        });
        function("decode", (thread, settings) -> {
            requireOneArgument(thread, "decode");
            new JsonDecoder(state, thread, settings, Arguments.view(thread, 1, "decode")).decode();
            return 1;
        });
        function("encode_sparse_array", JsonLibrary::sparseArray);
        integerSetting("encode_max_depth", Setting.ENCODE_MAX_DEPTH, Integer.MAX_VALUE);
        integerSetting("decode_max_depth", Setting.DECODE_MAX_DEPTH, Integer.MAX_VALUE);
        integerSetting("encode_number_precision", Setting.PRECISION, JsonSettings.MAX_PRECISION);
        choiceSetting("encode_keep_buffer", Setting.KEEP_BUFFER, OFF_ON);
        choiceSetting("encode_invalid_numbers", Setting.ENCODE_INVALID_NUMBERS, OFF_ON_NULL);
        choiceSetting("decode_invalid_numbers", Setting.DECODE_INVALID_NUMBERS, OFF_ON);
        choiceSetting("decode_array_with_array_mt", Setting.MARK_ARRAYS, OFF_ON);
        function("new", (thread, settings) -> {
            pushTable(thread);
            return 1;
        });
        pushTable(state.main());
        Lua.setField(state.main(), Lua.GLOBALS, "cjson");
        defineArrayMetatable(state.main());
    }

    private static void defineArrayMetatable(long main) {
        Lua.createTable(main, 0, 1);
        Lua.push(main, true);
        Lua.setField(main, -2, JsonSettings.ARRAY_MARK);
        Lua.copy(main, -1);
        Lua.setField(main, Lua.REGISTRY, JsonSettings.ARRAY_MARK);
        Lua.setField(main, -2, "array_metatable");
    }

    private void function(String name, Function function) {
        functions.put(
                name,
                state.callback(
                        thread -> function.call(thread, new JsonSettings(Lua.userdata(thread, Lua.FIRST_UPVALUE)))));
    }

    private void pushTable(long thread) {
        JsonSettings.pushDefaults(thread);
        Lua.createTable(thread, 0, 16);
        functions.forEach((name, address) -> {
            Lua.copy(thread, -2);
            Lua.pushClosure(thread, address, 1);
            Lua.setField(thread, -2, name);
        });
        Lua.remove(thread, -2);
        Lua.pushAddress(thread, 0);
        Lua.setField(thread, -2, "null");
        Lua.push(thread, "cjson");
        Lua.setField(thread, -2, "_NAME");
        Lua.push(thread, "2.1.0");
        Lua.setField(thread, -2, "_VERSION");
    }

    private static void requireOneArgument(long thread, String function) throws LuaError {
        if (Lua.top(thread) != 1) {
            throw LuaError.argument(1, function, "expected 1 argument");
        }
    }

    // ------------------------------------------------------------------ settings

    private void integerSetting(String name, Setting setting, int max) {
        function(name, (thread, settings) -> {
            padArguments(thread, 1, name);
            settings.set(setting, integer(thread, 1, name, settings.get(setting), 1, max));
            return 1;
        });
    }

    private void choiceSetting(String name, Setting setting, String[] choices) {
        function(name, (thread, settings) -> {
            padArguments(thread, 1, name);
            settings.set(setting, choice(thread, name, settings.get(setting), choices));
            return 1;
        });
    }

    private static int sparseArray(long thread, JsonSettings settings) throws LuaError {
        String name = "encode_sparse_array";
        padArguments(thread, 3, name);
        settings.set(
                Setting.SPARSE_BECOMES_OBJECT,
                choice(thread, name, settings.get(Setting.SPARSE_BECOMES_OBJECT), OFF_ON));
        settings.set(
                Setting.SPARSE_RATIO,
                integer(thread, 2, name, settings.get(Setting.SPARSE_RATIO), 0, Integer.MAX_VALUE));
        settings.set(
                Setting.SPARSE_SAFE, integer(thread, 3, name, settings.get(Setting.SPARSE_SAFE), 0, Integer.MAX_VALUE));
        return 3;
    }

    /** Pads the arguments with nil to {@code count}, and rejects additional ones. */
    private static void padArguments(long thread, int count, String function) throws LuaError {
        if (Lua.top(thread) > count) {
            throw LuaError.argument(count + 1, function, "found too many arguments");
        }
        Lua.setTop(thread, count);
    }

    /** Pushes and returns the new value of an integer setting: the argument, or {@code current} if it is nil. */
    private static int integer(long thread, int argument, String function, int current, int min, int max)
            throws LuaError {
        int value = Arguments.isAbsent(thread, argument) ? current : Arguments.integer(thread, argument, function);
        if (value < min || value > max) {
            throw LuaError.argument(1, function, "expected integer between " + min + " and " + max);
        }
        Lua.push(thread, value);
        return value;
    }

    /** Like {@link #integer} for a first argument that is a boolean or one of {@code choices}. Returns the choice's index. */
    private static int choice(long thread, String function, int current, String[] choices) throws LuaError {
        int value = current;
        if (Lua.type(thread, 1) == Lua.BOOLEAN) {
            value = Lua.isTrue(thread, 1) ? 1 : 0;
        } else if (!Arguments.isAbsent(thread, 1)) {
            String option = new String(Arguments.bytes(thread, 1, function), StandardCharsets.ISO_8859_1);
            value = Arrays.asList(choices).indexOf(option);
            if (value < 0) {
                throw LuaError.argument(1, function, "invalid option '" + option + "'");
            }
        }
        if (value < 2) {
            Lua.push(thread, value == 1);
        } else {
            Lua.push(thread, choices[value]);
        }
        return value;
    }
}
