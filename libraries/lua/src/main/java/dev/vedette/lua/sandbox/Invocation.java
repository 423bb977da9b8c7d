package dev.vedette.lua.sandbox;

import dev.vedette.lua.LuaState;

/** One call of a script or function. Supplies the input, and can stop the run. */
public interface Invocation extends LuaState.Watchdog {

    /** Pushes the key names as one array. */
    void pushKeys(long thread);

    /** Pushes the other arguments as one array. */
    void pushArguments(long thread);
}
