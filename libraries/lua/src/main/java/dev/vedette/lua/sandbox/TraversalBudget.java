package dev.vedette.lua.sandbox;

import dev.vedette.lua.LuaError;
import dev.vedette.lua.LuaState;

/**
 * Bounds the work of serializing or parsing one nested value. Tables that share or contain each other can expand
 * exponentially, so a serializer may visit only as many values as the state can hold, plus a fixed allowance.
 */
public final class TraversalBudget {

    /** Bounds the Java recursion of serializers and parsers. A level can take 1 KB of stack. */
    private static final int MAX_DEPTH = 2000;

    private static final long ALLOWANCE = 1 << 21;

    private final LuaState state;
    private long visited;
    private long limit = ALLOWANCE;

    public TraversalBudget(LuaState state) {
        this.state = state;
    }

    /** Counts a visited value and returns whether the budget allows it. */
    public boolean tryVisit() {
        if (++visited == ALLOWANCE) {
            // Some serializers visit an entry twice.
            limit += 2 * state.maxStoredValues();
        }
        return visited <= limit;
    }

    /** Like {@link #tryVisit} for a function called by a script, which can also be stopped here. */
    void visit() throws LuaError {
        if (!tryVisit()) {
            throw LuaError.at("too many values to serialize");
        }
        state.countWork(1);
    }

    static void checkDepth(int depth) throws LuaError {
        if (depth > MAX_DEPTH) {
            throw LuaError.at("stack overflow");
        }
    }
}
