package dev.vedette.store.command;

import dev.vedette.commands.Args;
import dev.vedette.commands.CommandTable;
import dev.vedette.commands.Errors;
import dev.vedette.keyspace.Database;
import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.Keyspace;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.keyspace.Value;
import dev.vedette.keyspace.ValueType;
import dev.vedette.store.extension.DeferredReply;
import dev.vedette.store.extension.ExtensionState;
import dev.vedette.store.extension.OtherKeys;
import dev.vedette.store.extension.Shards;
import dev.vedette.store.state.client.KeyWaits;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.instance.Settings;
import dev.vedette.store.state.memory.MemoryHeadroom;
import dev.vedette.store.state.session.BackgroundRead;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.stats.Counter;
import dev.vedette.store.state.stats.ServerStats;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The context of one command execution: its arguments, its reply and its effects.
 *
 * <p>A handler reads arguments, looks up keys, writes exactly one reply to {@link #out}, and reports each change with
 * {@link #modified}. If an argument is invalid or a key has the wrong type, the accessor writes the error reply itself
 * and sets {@link #failed()}. The handler must then return:
 *
 * <pre>
 *   HashValue hash = call.read(1, HashValue.class);
 *   if (call.failed()) return;              // WRONGTYPE has been sent
 *   if (hash == null) { call.out.integer(0); return; }
 * </pre>
 *
 * <p>A reported change is written to the change stream by the {@link Propagation}. Instances are reused, so a call is
 * valid only during its execution.
 */
@ApiStatus.Internal
public final class Call extends Request {

    private static final int PREFETCH_BATCH = 16;
    private final Instance instance;
    private final Dataset dataset;
    private final KeyWaits keyWaits;
    private final MemoryHeadroom headroom;
    private final ServerStats stats;
    private final CommandTable<Command> commands;
    private final Dispatcher dispatcher;
    private final Propagation propagation;
    private final long[] prefetchHashes = new long[PREFETCH_BATCH];

    private Session session;
    private @Nullable Command command;
    private Database database;
    private boolean inTransaction;
    private long changes;
    private int prefetchedTo;
    private @Nullable PropagationAudit audit;

    Call(
            Instance instance,
            Dataset dataset,
            KeyWaits keyWaits,
            MemoryHeadroom headroom,
            ServerStats stats,
            CommandTable<Command> commands,
            Dispatcher dispatcher,
            Session session) {
        super(session.replies());
        this.instance = instance;
        this.dataset = dataset;
        this.keyWaits = keyWaits;
        this.headroom = headroom;
        this.stats = stats;
        this.commands = commands;
        this.dispatcher = dispatcher;
        this.session = session;
        this.database = dataset.keyspace.database(session.database());
        this.propagation = new Propagation(dataset.changes, this);
    }

    /**
     * Resets this call for the next command. Unchanged references are not stored again, because the GC write barrier
     * includes a costly memory fence.
     */
    void begin(Session session, Args args, Command command, boolean inTransaction) {
        if (this.session != session) {
            this.session = session;
            out = session.replies();
        }
        if (this.args != args) {
            this.args = args;
        }
        if (this.command != command) {
            this.command = command;
        }
        Database selected = dataset.keyspace.database(session.database());
        if (database != selected) {
            database = selected;
        }
        this.failed = false;
        this.inTransaction = inTransaction;
        this.changes = 0;
        this.prefetchedTo = 0;
        propagation.reset();
        if (settings().auditsPropagation) {
            audit = PropagationAudit.before(this);
        }
        if ((settings().notifyBits & NotifyClass.OVERWRITES) != 0) {
            dataset.keyChanges.overwrites.beforeCommand(dataset.keyspace, session.database(), command, args);
        }
    }

    /** Completes the call: counts its changes, propagates it, and stores the collections that it opened. */
    void finish() {
        dataset.persistence.countChanges(changes);
        propagation.finish(changes > 0);
        dataset.keyspace.writeBack();
        if (audit != null && !propagation.hasEffect(changes > 0)) {
            audit.requireUnchanged();
        }
    }

    // ------------------------------------------------------------------ context

    /** Returns the client's session. */
    public Session session() {
        return session;
    }

    public Command command() {
        return Objects.requireNonNull(command);
    }

    @Override
    public String commandName() {
        return command().fullName();
    }

    /** Returns the client's selected database. */
    public Database db() {
        return database;
    }

    /**
     * Prefetches the next batch of keys of a multi-key command ({@link Database#prefetch}). Call before each lookup, with
     * the key's argument index {@code i} and the distance {@code step} between keys.
     */
    public void prefetchKeys(int i, int step) {
        int left = (args.count() - i + step - 1) / step;
        if (i < prefetchedTo || left < 2 || database.size() < Database.PREFETCH_SIZE_MIN) {
            return;
        }
        int count = Math.min(left, PREFETCH_BATCH);
        for (int k = 0; k < count; k++) {
            int key = i + k * step;
            prefetchHashes[k] = database.hash(args.array(key), args.offset(key), args.length(key));
        }
        database.prefetch(prefetchHashes, count, null);
        prefetchedTo = i + count * step;
    }

    @Override
    public int databaseNumber() {
        return database.number();
    }

    @Override
    public ExtensionState state(String extension) {
        return dataset.extensions.state(extension);
    }

    /** Returns the database with the given index. */
    public Database db(int number) {
        return dataset.keyspace.database(number);
    }

    /** Selects another database for the client and for the rest of this call. */
    public void selectDatabase(int number) {
        session.select(number);
        database = dataset.keyspace.database(number);
    }

    /** Returns whether the command is running inside EXEC or a script. */
    public boolean inTransaction() {
        return inTransaction;
    }

    @Override
    public boolean mayBlock() {
        return !inTransaction && session.kind() == Session.Kind.NORMAL;
    }

    /** Returns whether a script is running the command. */
    public boolean inScript() {
        return session.caller() != null;
    }

    @Override
    public boolean fromMaster() {
        return session.kind() == Session.Kind.MASTER;
    }

    @Override
    public long nowMillis() {
        return dataset.keyspace.nowMillis();
    }

    @Override
    public long writeTimeMillis() {
        return session.connection().writeTimeMillis(nowMillis());
    }

    @Override
    public long wallMillis() {
        return dataset.keyspace.wallMillis();
    }

    public Keyspace keyspace() {
        return dataset.keyspace;
    }

    public Settings settings() {
        return instance.settings();
    }

    @Override
    public long integerDirective(String name) {
        return instance.config.getLong(name);
    }

    @Override
    public double doubleDirective(String name) {
        return Double.parseDouble(instance.config.getString(name));
    }

    @Override
    public boolean booleanDirective(String name) {
        return instance.config.getBool(name);
    }

    @Override
    public String textDirective(String name) {
        return instance.config.getString(name);
    }

    @Override
    public OtherKeys otherKeys() {
        return new UnnamedKeys(this, dataset);
    }

    @Override
    public @Nullable Shards shards() {
        return dataset.extensions.shards();
    }

    public ServerStats stats() {
        return stats;
    }

    public CommandTable<Command> commands() {
        return commands;
    }

    @Override
    public Propagation propagation() {
        return propagation;
    }

    @Override
    public void propagate(byte[]... replacement) {
        propagation.command(replacement);
    }

    @Override
    public void propagateFirstArgs(int count) {
        propagation.copyArgs(count);
    }

    public boolean inClusterMode() {
        return dataset.keyspace.isBySlot();
    }

    /** Returns whether this server is a replica. */
    public boolean onReplica() {
        return dataset.replication.isReplica();
    }

    @Override
    public boolean hasRoomFor(long bytes) {
        return headroom.hasRoomForTemporary(bytes);
    }

    @Override
    public void attach(Value value) {
        keyspace().attach(value);
    }

    @Override
    public boolean hasRoomForValue(long bytes) {
        return headroom.hasRoomForValue(bytes);
    }

    @Override
    public boolean hasRoomForCopy(long bytes) {
        return headroom.hasRoomForCopy(bytes);
    }

    /** Replies with an OOM error that names the subject and the memory limits, and logs it. */
    public void failDoesNotFit(String subject) {
        fail(headroom.doesNotFit(subject));
    }

    /**
     * Returns whether the client may get more state on the heap. Otherwise replies with an OOM error, and logs it.
     *
     * @param entries the kind of state, as a plural
     */
    public boolean admitsClientState(String entries, long bytes) {
        String refusal = dispatcher.tableLimits().refusal(session, entries, bytes);
        if (refusal != null) {
            fail(refusal);
        }
        return refusal == null;
    }

    /** Like {@link #admitsClientState}, for one entry per argument after the command's name. */
    public boolean admitsEntries(String entries, long overheadBytes) {
        long bytes = 0;
        for (int i = 1; i < argc(); i++) {
            bytes += overheadBytes + args.length(i);
        }
        return admitsClientState(entries, bytes);
    }

    @Override
    public boolean fitsMaxMemory(long bytes) {
        long rest = settings().maxMemoryBytes - bytes;
        return settings().maxMemoryBytes == 0
                || (rest > 0 && (settings().evictionPolicy.evicts() || headroom.isUsageWithin(rest)));
    }

    /** Returns whether the client may read keys that no argument names, as SORT's BY and GET patterns do. */
    public boolean mayReadAllKeys() {
        return fromMaster() || dispatcher.accessControl().readsAllKeys(session, command(), args);
    }

    @Override
    public boolean mayAccessPrefix(byte[] prefix, boolean write) {
        return fromMaster() || dispatcher.accessControl().allowsPrefix(session, command(), args, prefix, write);
    }

    @Override
    public BiPredicate<byte[], Boolean> prefixAccess() {
        Session client = session;
        Command called = command();
        Args copy = args.copy();
        return (prefix, write) -> dispatcher.accessControl().allowsPrefix(client, called, copy, prefix, write);
    }

    // ------------------------------------------------------------------ reading keys

    @Override
    public @Nullable Object lookup(int arg) {
        return counted(arg, database.lookup(args.array(arg), args.offset(arg), args.length(arg)));
    }

    /** Like {@link #lookup}, but does not update LRU/LFU data (TTL, TYPE, EXISTS). */
    public @Nullable Object lookupNoTouch(int arg) {
        return counted(arg, database.peek(args.array(arg), args.offset(arg), args.length(arg)));
    }

    /** Like {@link #lookupNoTouch}, but does not publish a keymiss event (OBJECT). */
    public @Nullable Object lookupNoNotify(int arg) {
        Object entry = peek(arg);
        if (entry == null) {
            stats.increment(Counter.KEYSPACE_MISSES);
        } else {
            stats.increment(Counter.KEYSPACE_HITS);
        }
        return entry;
    }

    /** Calls {@link Database#hasDeferrableFields} for a key argument. */
    public boolean hasDeferrableFields(int arg) {
        return database.hasDeferrableFields(args.array(arg), args.offset(arg), args.length(arg));
    }

    private @Nullable Object counted(int arg, @Nullable Object entry) {
        if (entry == null) {
            stats.increment(Counter.KEYSPACE_MISSES);
            if ((settings().notifyBits & NotifyClass.KEY_MISS.bit()) != 0) {
                dataset.keyChanges.publish(NotifyClass.KEY_MISS, "keymiss", args.bytes(arg), database.number());
            }
        } else {
            stats.increment(Counter.KEYSPACE_HITS);
        }
        return entry;
    }

    @Override
    public @Nullable Object lookupForWrite(int arg) {
        return database.lookupForWrite(args.array(arg), args.offset(arg), args.length(arg));
    }

    @Override
    public @Nullable Object peek(int arg) {
        return database.peek(args.array(arg), args.offset(arg), args.length(arg));
    }

    @Override
    public <V extends Value> @Nullable V read(int arg, Class<V> type) {
        return ofType(lookup(arg), type);
    }

    @Override
    public <V extends Value> @Nullable V write(int arg, Class<V> type) {
        return ofType(lookupForWrite(arg), type);
    }

    /** Like {@link #write}, for a key given as bytes. */
    public <V extends Value> @Nullable V write(byte[] key, Class<V> type) {
        return ofType(database.lookupForWrite(key, 0, key.length), type);
    }

    @Override
    public <V extends Value> @Nullable V ofType(@Nullable Object entry, Class<V> type) {
        if (entry == null) {
            return null;
        }
        Value value = Entries.value(entry);
        if (type.isInstance(value)) {
            return type.cast(value);
        }
        fail(Errors.WRONGTYPE);
        return null;
    }

    /**
     * Returns the string entry of a key argument for reading. Returns null if the key is missing or is not a string;
     * the latter fails the call with WRONGTYPE.
     */
    public @Nullable Object readString(int arg) {
        return string(lookup(arg));
    }

    /** Like {@link #readString}, but the caller may modify the entry. */
    public @Nullable Object writeString(int arg) {
        return string(lookupForWrite(arg));
    }

    private @Nullable Object string(@Nullable Object entry) {
        if (entry == null || Entries.isString(entry)) {
            return entry;
        }
        fail(Errors.WRONGTYPE);
        return null;
    }

    /** Calls {@link Database#stringForChange} for a key argument. */
    public Object stringForChange(int arg, int minLength) {
        return database.stringForChange(args.array(arg), args.offset(arg), args.length(arg), minLength);
    }

    /** Sets the expiry time of an existing key argument, or removes it if {@code expireAt} is -1. */
    public void setExpireAt(int arg, long expireAt) {
        database.setExpireAt(args.array(arg), args.offset(arg), args.length(arg), expireAt);
    }

    /**
     * Returns whether setting this expiry time should delete the key immediately. Always false while loading, during
     * an import, and on a replica, which waits for its master's DEL.
     */
    public boolean isDue(long expireAt) {
        return expireAt <= nowMillis()
                && !dataset.persistence.load.isBlocking()
                && !dataset.replication.isReplica()
                && !fromMaster()
                && !settings().importMode;
    }

    @Override
    public boolean remove(int arg) {
        return database.removeLive(args.array(arg), args.offset(arg), args.length(arg));
    }

    @Override
    public void put(int arg, Value value) {
        database.put(args.array(arg), args.offset(arg), args.length(arg), value, -1);
    }

    /**
     * Stores a result under a key argument, with no TTL, and reports the change. An empty result deletes the key
     * instead.
     */
    public void storeOrRemove(int arg, Value result, NotifyClass notifyClass, String event) {
        if (result.size() > 0) {
            put(arg, result);
            modified(arg, notifyClass, event);
        } else if (database.remove(args.array(arg), args.offset(arg), args.length(arg))) {
            modified(arg, NotifyClass.GENERIC, "del");
        }
    }

    // ------------------------------------------------------------------ changes

    @Override
    public void modified(int arg, NotifyClass notifyClass, String event) {
        changes++;
        dataset.keyChanges.touched(database, args, arg);
        if (settings().notifyBits != 0) {
            dataset.keyChanges.publish(notifyClass, event, args.bytes(arg), database.number());
        }
    }

    /** Like {@link #modified(int, NotifyClass, String)}, but without a keyspace event. */
    public void modifiedSilently(int arg) {
        changes++;
        touched(arg);
    }

    /** Invalidates a key argument for WATCH and client tracking, without an event and without counting a change. */
    public void touched(int arg) {
        dataset.keyChanges.touched(database, args, arg);
    }

    /** Like {@link #modified(int, NotifyClass, String)}, for a key given as bytes in any database. */
    public void modified(int inDatabase, byte[] key, NotifyClass notifyClass, String event) {
        changes++;
        touched(inDatabase, key, notifyClass, event);
    }

    /**
     * Like {@link #modified(int, NotifyClass, String)}, but does not count a change. Use it for the second key of one
     * change.
     */
    public void touched(int arg, NotifyClass notifyClass, String event) {
        touched(database.number(), args.bytes(arg), notifyClass, event);
    }

    /** Like {@link #touched(int, NotifyClass, String)}, in another database. */
    public void touched(int inDatabase, byte[] key, NotifyClass notifyClass, String event) {
        dataset.keyChanges.touched(dataset.keyspace.database(inDatabase), key);
        dataset.keyChanges.publish(notifyClass, event, key, inDatabase);
    }

    /** Publishes a keyspace event without reporting a change. */
    public void notifyOnly(int arg, NotifyClass notifyClass, String event) {
        if (settings().notifyBits != 0) {
            dataset.keyChanges.publish(notifyClass, event, args.bytes(arg), database.number());
        }
    }

    /** Like {@link #notifyOnly(int, NotifyClass, String)}, for a key given as bytes. */
    public void notifyOnly(byte[] key, NotifyClass notifyClass, String event) {
        dataset.keyChanges.publish(notifyClass, event, key, database.number());
    }

    /** Returns whether {@link #notifyFields} can have an effect, so that callers can skip collecting the fields. */
    public boolean notifiesFields() {
        return (settings().notifyBits & NotifyClass.SUBKEYS) != 0;
    }

    /** Publishes a keyspace event for field arguments of the hash at argument 1. */
    public void notifyFields(String event, int... fields) {
        if (notifiesFields()) {
            dataset.keyChanges.publishFields(
                    event,
                    args.bytes(1),
                    database.number(),
                    Arrays.stream(fields).mapToObj(args::bytes).toList());
        }
    }

    /** Deletes a key argument and publishes the "del" event if its collection has become empty. */
    public void removeIfEmpty(int arg, Value value) {
        if (value.size() == 0) {
            database.remove(args.array(arg), args.offset(arg), args.length(arg));
            notifyOnly(arg, NotifyClass.GENERIC, "del");
        }
    }

    @Override
    public void definitionsChanged() {
        changes++;
    }

    @Override
    public void deleteKey(byte[] key) {
        if (db(0).removeLive(key, 0, key.length)) {
            modified(0, key, NotifyClass.GENERIC, "del");
            propagation.additionalDeletion(0, key);
        }
    }

    /** Adds to the change count. INFO rdb_changes_since_last_save counts modified elements, not keys. */
    public void addChanges(long count) {
        changes += count;
    }

    /** Returns the number of changes reported so far. */
    public long changes() {
        return changes;
    }

    // ------------------------------------------------------------------ blocking

    /**
     * Blocks the client until one of the keys holds a value of the type and {@code attempt} succeeds, or until the
     * deadline. Requires {@link #mayBlock()}. The handler must not write a reply.
     */
    public void waitForKeys(
            List<byte[]> keys,
            ValueType type,
            long deadlineMillis,
            BlockedClients.Attempt attempt,
            BlockedClients.TimeoutReply timeoutReply) {
        waitForKeys(keys, type, deadlineMillis, attempt, timeoutReply, false);
    }

    /**
     * Like the overload above, but with {@code failsOnLoss} the attempt also runs when a key is deleted or changes type,
     * and must then reply with an error.
     */
    public void waitForKeys(
            List<byte[]> keys,
            ValueType type,
            long deadlineMillis,
            BlockedClients.Attempt attempt,
            BlockedClients.TimeoutReply timeoutReply,
            boolean failsOnLoss) {
        dispatcher.blocked().blockOnKeys(this, keys, type, deadlineMillis, attempt, timeoutReply, failsOnLoss);
    }

    /** Parses a timeout in milliseconds. Fails the call if it is negative, or if its deadline would overflow. */
    public long timeoutMillisArg(int arg) {
        long millis = integerArg(arg, "ERR timeout is not an integer or out of range");
        if (millis < 0) {
            fail("ERR timeout is negative");
        } else if (millis > Long.MAX_VALUE - wallMillis()) {
            fail("ERR timeout is out of range");
        }
        return millis;
    }

    /** Retries the client, which is blocked on keys, after the delay even if no key changes. Replaces an earlier delay. */
    public void retryAfter(long delayMillis) {
        dispatcher.blocked().retryAfter(session, delayMillis);
    }

    @Override
    public DeferredReply defer() {
        if (!mayBlock() || session.waiting() != null) {
            throw new IllegalStateException("the reply of '" + commandName() + "' cannot be deferred here");
        }
        return defer(DeferredCall.Work.READ);
    }

    @Override
    public boolean pipelineIsLong() {
        return dispatcher.runner().isRunLong();
    }

    @Override
    public void repeatLater(Object progress) {
        propagation.keepOnlyAdditions();
        session.setProgress(progress);
        session.postpone();
        dataset.extensions.resumeClientsLater();
    }

    @Override
    public void repeatAfter(Value value, Supplier<?> read) {
        session.setProgress(dataset.extensions.readInBackground(value, read));
        session.postpone();
    }

    @Override
    public @Nullable Object progress() {
        return session.progress() instanceof BackgroundRead read ? read.result() : session.progress();
    }

    /** Blocks the client until the returned call is completed. */
    public DeferredCall defer(DeferredCall.Work work) {
        DeferredCall deferred = new DeferredCall(this, work);
        waitFor(deferred);
        return deferred;
    }

    /** Blocks the client on a condition other than keys. */
    public void waitFor(Session.Wait wait) {
        dispatcher.blocked().block(session, wait);
    }

    /** Makes the clients that are blocked on a key argument retry, because its content has changed. */
    public void wake(int arg) {
        if (!keyWaits.isEmpty()) {
            keyWaits.keyAdded(database.number(), args.bytes(arg));
        }
    }

    /** Returns the dispatcher, for commands that run other commands (EXEC). */
    public Dispatcher dispatcher() {
        return dispatcher;
    }
}
