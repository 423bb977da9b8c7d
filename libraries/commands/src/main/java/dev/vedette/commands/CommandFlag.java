package dev.vedette.commands;

import java.util.Locale;

/** Command flags, which decide how a command is admitted and run. Those after {@link #ALLOW_BUSY} are internal. */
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

    /** The command may expire unrelated keys, so its effects must not be wrapped in MULTI/EXEC when propagated. */
    TOUCHES_ARBITRARY_KEYS,
    /** The command runs Lua code, which can take arbitrarily long. */
    RUNS_SCRIPTS,
    /** The reply depends on replicated data, although Redis does not flag the command {@link #READONLY}. */
    SHOWS_DATA,
    /** The command stores whole arguments as strings, so a {@link LongArgument} needs no copy. */
    STORES_STRINGS,
    /** The command runs immediately inside MULTI. */
    NOT_QUEUED,
    /** The command begins a transaction. */
    OPENS_QUEUE,
    /** The command runs the queued commands, so it is admitted with their flags and keys. */
    RUNS_QUEUE,
    /** A subscribed RESP2 client may send the command. */
    ALLOW_SUBSCRIBED,
    /** Monitors judge the server by the reply, so it reports disk errors and does not wait for a promotion. */
    HEALTH_CHECK,
    /** The voters may need the command to end a pause or a promotion. */
    CONTROL_PLANE,
    /** The command runs on a node that the voters have not given a role. */
    ALLOW_NO_ROLE,
    /** The command applies a change of the map, so it also writes on a standby. */
    FOLLOWS_MAP,
    /** The command describes the node's own data. As in Redis Cluster, it runs on a cluster node that awaits its role. */
    COUNTS_OWN_DATA,
    /** The command deletes all keys, which CLUSTER RESET requires. */
    EMPTIES_NODE,
    /** The command blocks for an element, and leaves no copy of it on the server. */
    BLOCKING_POP,
    /** The command does not use up CLIENT CACHING. */
    KEEPS_CACHING,
    /** The command counts as a use of its keys despite CLIENT NO-TOUCH. */
    ALWAYS_TOUCHES,
    /** The command is not redirected while its slot is migrating or importing. */
    MIGRATES_KEYS,
    /** The command hands its client's socket over to the replication verticle. */
    TAKES_SOCKET;

    /** Returns whether COMMAND INFO and the command reference both omit the flag. */
    public boolean isInternal() {
        return compareTo(ALLOW_BUSY) > 0;
    }

    /** Returns whether the bit mask contains the flag. */
    public boolean isIn(long flags) {
        return (flags & bit()) != 0;
    }

    /** Returns the flag's bit in {@link Command#flagBits}. */
    public long bit() {
        return 1L << ordinal();
    }

    /** Returns the flag's name in COMMAND INFO. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
