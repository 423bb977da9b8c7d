package dev.vedette.lua;

import org.jspecify.annotations.Nullable;

/** An error that a Java function raises in the calling script. */
public final class LuaError extends Exception {

    private static final long serialVersionUID = 1L;

    private final boolean hasLocation;

    private LuaError(@Nullable String text, boolean hasLocation) {
        super(text, null, false, false);
        this.hasLocation = hasLocation;
    }

    /** Returns an error whose value is on top of the Lua stack. */
    public static LuaError ofTop() {
        return new LuaError(null, false);
    }

    /** Returns an error whose message is prefixed with the caller's source and line, like {@code luaL_error}. */
    public static LuaError at(String text) {
        return new LuaError(text, true);
    }

    /** Returns an error for an invalid argument, worded like {@code luaL_argerror}. */
    public static LuaError argument(int number, String function, String reason) {
        return at("bad argument #" + number + " to '" + function + "' (" + reason + ")");
    }

    static LuaError withoutLocation(String text) {
        return new LuaError(text, false);
    }

    boolean hasLocation() {
        return hasLocation;
    }
}
