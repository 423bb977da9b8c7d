package dev.vedette.lua;

/** Thrown when the native Lua library cannot be loaded. The message names the file and the cause. */
public final class LuaUnavailableException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    LuaUnavailableException(String reason) {
        super(reason);
    }
}
