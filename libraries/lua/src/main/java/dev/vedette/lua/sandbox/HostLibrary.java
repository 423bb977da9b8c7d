package dev.vedette.lua.sandbox;

/** The {@code redis} table, through which scripts call the server. Its methods use the stack of the main thread. */
public interface HostLibrary {

    /** Defines the library's global variables, before the sandbox makes them read-only. */
    void define(boolean forFunctions);

    /** Pushes the global variables that a function library sees while it loads. */
    void pushLoadingGlobals();
}
