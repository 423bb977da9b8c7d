package dev.vedette.lua;

/** A Java function that scripts can call. */
@FunctionalInterface
public interface LuaFunction {
    /**
     * Reads the arguments from the thread's stack, starting at index 1, and pushes the results. Lua guarantees 20 free
     * stack slots; use {@link Lua#checkStack} for more.
     *
     * @return the number of results
     * @throws LuaError to raise an error in the script
     */
    int call(long thread) throws LuaError;
}
