package dev.vedette.store.extension;

import dev.vedette.commands.Args;
import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.keyspace.Value;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One execution of an extension's command. It gives access to the arguments, the keys and the reply.
 *
 * <p>A handler writes exactly one reply, and reports each change with {@link #modified}. A method that fails the call has
 * written the error reply. The call and the entries of its lookups are valid only until the handler returns.
 */
public interface ModuleCall {

    /** Returns the declared name in lower case, in the form {@code config|get} for a subcommand. */
    String commandName();

    /** Returns the arguments, with the command name at index 0. */
    Args args();

    /** Returns the number of arguments, including the command name. */
    int argc();

    /** Parses the argument as a 64-bit integer. Fails the call with {@code error} if it is invalid. */
    long integerArg(int arg, String error);

    /** Parses the argument as an integer. Fails the call with {@code error} if it is invalid or out of range. */
    long integerArg(int arg, long min, long max, String error);

    /** Parses the argument as a double. Fails the call with {@code error} if it is invalid or NaN. */
    double doubleArg(int arg, String error);

    /** Returns the reply buffer. */
    ReplyWriter out();

    /** Writes an error reply and marks the call as failed. */
    void fail(String error);

    /** Returns whether an error reply was written, in which case the handler must return. */
    boolean failed();

    /**
     * Returns the value of a key argument for reading. Returns null if the key is missing or has the wrong type; the
     * latter fails the call with WRONGTYPE.
     */
    <V extends Value> @Nullable V read(int arg, Class<V> type);

    /** Like {@link #read}, but the caller may modify the value. */
    <V extends Value> @Nullable V write(int arg, Class<V> type);

    /** Looks up a key argument for reading and counts a keyspace hit or miss. Returns null if the key is missing. */
    @Nullable
    Object lookup(int arg);

    /** Looks up a key argument for writing. Returns null if the key is missing. */
    @Nullable
    Object lookupForWrite(int arg);

    /** Looks up a key argument without updating statistics or LRU/LFU data. Returns null if the key is missing. */
    @Nullable
    Object peek(int arg);

    /**
     * Returns the entry's value, or null for a null entry. If the type differs, fails the call with WRONGTYPE and
     * returns null.
     */
    <V extends Value> @Nullable V ofType(@Nullable Object entry, Class<V> type);

    /** Returns the entry's value for a type check. Returns null for a null entry, and for a string without a value object. */
    default @Nullable Value valueOf(@Nullable Object entry) {
        return entry == null ? null : Entries.value(entry);
    }

    /** Stores a value under a key argument, with no TTL. */
    void put(int arg, Value value);

    /** Allocates the value's blobs off-heap from now on. A value that is not stored is freed when the command ends. */
    void attach(Value value);

    /** Removes a key argument. Returns false if the key is missing or has expired. */
    boolean remove(int arg);

    /**
     * Reports one change to a key argument. This updates WATCH and client tracking, publishes the keyspace event,
     * counts towards the save points and causes the command to be propagated.
     */
    void modified(int arg, NotifyClass notifyClass, String event);

    /** Sends this command to replicas and the AOF instead of the original one. May be called several times. */
    void propagate(byte[]... replacement);

    /** Like {@link #propagate}, with the first {@code count} arguments of the original command. Its numbers are in portable form. */
    void propagateFirstArgs(int count);

    /** Returns whether the command comes from this node's master and must therefore not be rejected. */
    boolean fromMaster();

    /** Returns the state of the {@linkplain Extension#name named} extension in this server, and creates it if necessary. */
    ExtensionState state(String extension);

    /** Returns the number of the client's selected database. */
    int databaseNumber();

    /** Returns whether {@link #defer} is allowed: false inside EXEC or a script, and for commands from the master. */
    boolean mayBlock();

    /** Returns whether the client's pipeline has already delayed other clients by about a millisecond. */
    boolean pipelineIsLong();

    /** Blocks the client until the result is completed. The handler must not write a reply. */
    DeferredReply defer();

    /**
     * Ends one slice of a long write. The command is admitted and run again after other clients had their turn. The handler must not
     * write a reply, and the command itself is not propagated. Requires {@link #mayBlock}.
     */
    void repeatLater(Object progress);

    /**
     * Like {@link #repeatLater}, for a long read of a value, which runs on the {@link QueryThreads} and sees the value as it is now. Its
     * result is the {@link #progress} of the next run. By then, the key may have changed.
     */
    void repeatAfter(Value value, Supplier<?> read);

    /** Returns the progress from this command's last {@link #repeatLater} or {@link #repeatAfter}, or null in its first run. */
    @Nullable
    Object progress();

    /** Returns whether the client may read, or modify, every key of database 0 that starts with the prefix. A denial enters the ACL LOG. */
    boolean mayAccessPrefix(byte[] prefix, boolean write);

    /** Returns {@link #mayAccessPrefix} in a form that stays valid while the reply is deferred. */
    BiPredicate<byte[], Boolean> prefixAccess();

    /** Reports a change of the {@link ExtensionState#definitions}. Counts towards the save points and propagates the command. */
    void definitionsChanged();

    /** Deletes a key of database 0 that no argument names, as DEL does, and propagates a DEL in addition to the command. */
    void deleteKey(byte[] key);

    /** Returns whether the heap has space for temporary objects of this size. */
    boolean hasRoomFor(long bytes);

    /** Returns whether the process has memory for this many more off-heap bytes of a stored value. */
    boolean hasRoomForValue(long bytes);

    /** Returns whether the process has memory to copy this many off-heap bytes that a snapshot has pinned. */
    boolean hasRoomForCopy(long bytes);

    /** Returns whether an allocation of this size stays within maxmemory, after eviction if the policy allows that. */
    boolean fitsMaxMemory(long bytes);

    /** Returns the current value of an integer directive. */
    long integerDirective(String name);

    /** Returns the current value of a directive that holds a decimal fraction. */
    double doubleDirective(String name);

    /** Returns the current value of a yes/no directive. */
    boolean booleanDirective(String name);

    /** Returns the current value of a directive that holds a text or a choice. */
    String textDirective(String name);

    /** Returns the time against which keys expire, in Unix milliseconds. */
    long nowMillis();

    /**
     * Returns the current time for a value that the command stores, in Unix milliseconds. A replay of the AOF gets the same time, or -1 if
     * another program logged the command without it. The handler must propagate a client's command with the time as an argument.
     */
    long writeTimeMillis();

    OtherKeys otherKeys();

    /** Returns null outside cluster mode. */
    @Nullable
    Shards shards();
}
