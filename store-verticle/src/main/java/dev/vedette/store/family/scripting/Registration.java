package dev.vedette.store.family.scripting;

import dev.vedette.lua.Lua;
import dev.vedette.lua.LuaError;
import dev.vedette.store.family.scripting.Library.BadLibraryException;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Implements {@code redis.register_function}, with positional arguments or a table of named arguments. */
final class Registration {

    private static final String CALL = "redis.register_function";

    private final long thread;
    private @Nullable String name;
    private @Nullable String description;
    private Set<ScriptFlag> flags = ScriptFlag.none();
    /** Stack index of the callback, or 0 if none was given. */
    private int callback;

    private Registration(long thread) {
        this.thread = thread;
    }

    /** Adds a function to the library that is being loaded. */
    static int register(long thread, Libraries libraries) throws LuaError {
        if (!libraries.isLoading()) {
            throw RedisLibrary.error(thread, CALL + " can only be called on FUNCTION LOAD command");
        }
        Registration registration = new Registration(thread);
        String error = registration.read();
        if (error != null) {
            throw RedisLibrary.error(thread, error);
        }
        try {
            registration.addTo(libraries);
        } catch (BadLibraryException bad) {
            throw RedisLibrary.error(thread, String.valueOf(bad.getMessage()));
        }
        return 0;
    }

    private @Nullable String read() {
        return switch (Lua.top(thread)) {
            case 1 -> named();
            case 2 -> positional();
            default -> "wrong number of arguments to " + CALL;
        };
    }

    private @Nullable String positional() {
        if (!Lua.isText(thread, 1)) {
            return "first argument to " + CALL + " must be a string";
        }
        name = Lua.text(thread, 1);
        if (Lua.type(thread, 2) != Lua.FUNCTION) {
            return "second argument to " + CALL + " must be a function";
        }
        callback = 2;
        return null;
    }

    private @Nullable String named() {
        if (Lua.type(thread, 1) != Lua.TABLE) {
            return "calling " + CALL
                    + " with a single argument is only applicable to Lua table (representing named arguments).";
        }
        Lua.pushNil(thread);
        while (Lua.next(thread, 1)) {
            // Read a copy: converting a numeric key to a string in place would break the iteration.
            Lua.copy(thread, -2);
            String key = Lua.isText(thread, -1) ? Lua.text(thread, -1) : null;
            Lua.setTop(thread, -2);
            if (key == null) {
                return "named argument key given to " + CALL + " is not a string";
            }
            String error = argument(key.toLowerCase(Locale.ROOT));
            if (error != null) {
                return error;
            }
            Lua.setTop(thread, -2);
        }
        if (name == null) {
            return CALL + " must get a function name argument";
        }
        if (callback == 0) {
            return CALL + " must get a callback argument";
        }
        Lua.getField(thread, 1, "callback");
        callback = Lua.top(thread);
        return null;
    }

    private @Nullable String argument(String key) {
        switch (key) {
            case "function_name" -> {
                if (!Lua.isText(thread, -1)) {
                    return "function_name argument given to " + CALL + " must be a string";
                }
                name = Lua.text(thread, -1);
            }
            case "description" -> {
                if (!Lua.isText(thread, -1)) {
                    return "description argument given to " + CALL + " must be a string";
                }
                description = Lua.text(thread, -1);
            }
            case "callback" -> {
                if (Lua.type(thread, -1) != Lua.FUNCTION) {
                    return "callback argument given to " + CALL + " must be a function";
                }
                callback = -1;
            }
            case "flags" -> {
                if (Lua.type(thread, -1) != Lua.TABLE) {
                    return "flags argument to " + CALL + " must be a table representing function flags";
                }
                if (!readFlags()) {
                    return "unknown flag given";
                }
            }
            default -> {
                return "unknown argument given to " + CALL;
            }
        }
        return null;
    }

    private boolean readFlags() {
        for (int i = 1; ; i++) {
            Lua.rawGet(thread, -1, i);
            boolean end = Lua.type(thread, -1) == Lua.NIL;
            String word = Lua.isText(thread, -1) ? Lua.text(thread, -1) : null;
            Lua.setTop(thread, -2);
            if (end) {
                return true;
            }
            ScriptFlag flag = word == null ? null : ScriptFlag.of(word.toLowerCase(Locale.ROOT));
            if (flag == null) {
                return false;
            }
            flags.add(flag);
        }
    }

    private void addTo(Libraries libraries) throws BadLibraryException {
        String functionName = name;
        if (functionName == null) {
            throw new IllegalStateException("the function name was not validated");
        }
        libraries.checkNew(functionName);
        Lua.copy(thread, callback);
        libraries.add(functionName, description, flags, Lua.ref(thread));
    }
}
