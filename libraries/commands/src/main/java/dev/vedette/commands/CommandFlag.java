package dev.vedette.commands;

import java.util.Locale;

/** Command flags, as reported by COMMAND INFO. */
public enum CommandFlag {
    WRITE,
    READONLY,
    DENYOOM,
    ADMIN,
    PUBSUB,
    NOSCRIPT,
    BLOCKING,
    LOADING,
    STALE,
    SKIP_MONITOR,
    SKIP_SLOWLOG,
    ASKING,
    FAST,
    NO_AUTH,
    MAY_REPLICATE,
    SENTINEL,
    ONLY_SENTINEL,
    NO_MANDATORY_KEYS,
    PROTECTED,
    NO_ASYNC_LOADING,
    NO_MULTI,
    MOVABLEKEYS,
    ALLOW_BUSY,
    /**
     * Not reported. The command may expire unrelated keys, so its effects must not be wrapped in MULTI/EXEC when
     * propagated.
     */
    TOUCHES_ARBITRARY_KEYS,
    /** Not reported. The command runs Lua code, which can take arbitrarily long. */
    RUNS_SCRIPTS,
    /** Not reported. The reply depends on replicated data, although Redis does not flag the command {@link #READONLY}. */
    SHOWS_DATA,
    /** Not reported. The command stores whole arguments as strings, so a {@link LongArgument} needs no copy. */
    STORES_STRINGS;

    /** Returns the flag's bit in {@link Command#flagBits}. */
    public long bit() {
        return 1L << ordinal();
    }

    /** Returns the flag's name in COMMAND INFO. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
