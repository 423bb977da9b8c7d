package dev.vedette.store.family.key;

import static dev.vedette.commands.AclCategory.DANGEROUS;
import static dev.vedette.commands.AclCategory.KEYSPACE;
import static dev.vedette.commands.CommandFlag.ASKING;
import static dev.vedette.commands.CommandFlag.DENYOOM;
import static dev.vedette.commands.CommandFlag.READONLY;
import static dev.vedette.commands.CommandFlag.WRITE;
import static dev.vedette.commands.KeySpec.OVERWRITE;
import static dev.vedette.commands.KeySpec.READ;
import static dev.vedette.commands.KeySpec.at;
import static dev.vedette.store.command.Command.command;

import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.keyspace.Access;
import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.keyspace.Value;
import dev.vedette.keyspace.ValueType;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.persistence.snapshot.EntryPayloads;
import dev.vedette.store.state.disk.PersistenceState;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.store.state.stats.Counter;
import dev.vedette.store.type.ValueBuilder;
import dev.vedette.store.type.hash.HashValue;
import dev.vedette.wire.rdb.DumpPayload;
import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.PayloadBytes;
import dev.vedette.wire.rdb.RdbFormatException;
import dev.vedette.wire.rdb.RdbMeta;
import dev.vedette.wire.rdb.RdbString;
import dev.vedette.wire.rdb.ServerVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** DUMP and RESTORE: serialize and deserialize single values in RDB format. */
public final class DumpCommands {

    private static final byte[] ABSTTL = "ABSTTL".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] HPEXPIREAT = "HPEXPIREAT".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] FIELDS = "FIELDS".getBytes(StandardCharsets.US_ASCII);
    private static final String COMPLEXITY = "O(N*M) for N elements of M bytes.";

    private final Instance instance;
    private final PersistenceState persistence;

    public DumpCommands(Instance instance, PersistenceState persistence) {
        this.instance = instance;
        this.persistence = persistence;
    }

    public List<Command> family() {
        return List.of(
                command("dump", "Serializes the value at a key for RESTORE.")
                        .since("2.6.0")
                        .complexity(COMPLEXITY)
                        .arity(2)
                        .flags(READONLY)
                        .acl(KEYSPACE)
                        .keys(at(1, READ))
                        .tips("nondeterministic_output")
                        .runs(this::dump),
                command("restore", "Creates a key from a value serialized by DUMP.")
                        .since("2.6.0")
                        .complexity(COMPLEXITY + " Multiply by log(N) for sorted sets.")
                        .arity(-4)
                        .flags(WRITE, DENYOOM)
                        .acl(KEYSPACE, DANGEROUS)
                        .keys(at(1, OVERWRITE))
                        .runs(this::restore),
                command("restore-asking", "The variant of RESTORE that Redis Cluster nodes send during slot migration.")
                        .since("3.0.0")
                        .complexity(COMPLEXITY + " Multiply by log(N) for sorted sets.")
                        .group("server")
                        .arity(-4)
                        .flags(WRITE, DENYOOM, ASKING)
                        .acl(KEYSPACE, DANGEROUS)
                        .keys(at(1, OVERWRITE))
                        .runs(this::restore));
    }

    private void dump(Call call) {
        Object entry = call.lookup(1);
        if (entry == null) {
            call.out().nil();
            return;
        }
        ServerVersion announced = call.session().replica.version();
        boolean valkey = announced == null
                ? instance.config.getString("dump-payload-format").equals("valkey")
                : announced.product() == ServerVersion.Product.VALKEY;
        EntryPayloads payloads = new EntryPayloads(instance.config, call.nowMillis());
        Value moduleValue = Entries.type(entry) == ValueType.MODULE ? Entries.value(entry) : null;
        DumpPayload.Encoder payload = moduleValue != null
                ? payloads.withoutReferences(moduleValue)
                : valkey ? payloads.forValkey(entry) : payloads.encoder(entry);
        call.out().beginBulk(payload.length());
        payload.writeToMemory(call.out()::bulkPart);
        call.out().endBulk();
    }

    // ------------------------------------------------------------------ RESTORE

    private static final class Options {
        boolean replace;
        boolean absolute;
        long idleSeconds = -1;
        long frequency = -1;
    }

    /** Collects the value parsed from a payload: either a string or a value of another type. */
    private static final class Restored extends ValueBuilder {
        private static final int MEMORY_CHECK_BYTES = 1 << 20;

        private final Call call;
        private byte @Nullable [] string;
        private @Nullable Value value;
        private boolean outOfMemory;

        /** The length of a string that did not fit in memory, or 0. */
        private long refusedBytes;

        Restored(ServerConfig config, Call call) {
            super(config);
            this.call = call;
        }

        /** A few compressed bytes can describe a huge filter, so its size is checked before it is read. */
        @Override
        public void moduleValue(byte[] name, RdbMeta about, ModuleReader fields) throws IOException {
            long bytes = call.fromMaster() ? 0 : fields.stringBytes();
            outOfMemory = bytes >= MEMORY_CHECK_BYTES && !(call.hasRoomForValue(bytes) && call.fitsMaxMemory(bytes));
            if (outOfMemory) {
                fields.captureTo((array, offset, length) -> {});
                fields.skipRest();
            } else {
                super.moduleValue(name, about, fields);
            }
        }

        @Override
        protected void attach(Value unfinished) {
            call.keyspace().attach(unfinished);
        }

        @Override
        public void largeString(byte[] name, RdbString text, RdbMeta meta) throws IOException {
            // A compressed string may be far longer than its payload.
            if (text.length() < MEMORY_CHECK_BYTES || call.fromMaster() || call.hasRoomForValue(text.length())) {
                value = readString(text);
            } else {
                refusedBytes = text.length();
            }
        }

        @Override
        public void string(byte[] name, byte[] text, RdbMeta meta) {
            string = text;
        }

        @Override
        protected void built(byte[] name, RdbMeta meta, Value complete) {
            value = complete;
        }

        boolean isEmpty() {
            return string == null && value == null;
        }

        void putAt(int keyArg, long expireAt) {
            Args args = call.args();
            byte[] text = string;
            Value other = value;
            if (text != null) {
                call.db()
                        .setString(
                                args.array(keyArg),
                                args.offset(keyArg),
                                args.length(keyArg),
                                text,
                                0,
                                text.length,
                                expireAt);
            } else if (other != null) {
                call.db().put(args.array(keyArg), args.offset(keyArg), args.length(keyArg), other, expireAt);
            }
        }
    }

    private void restore(Call call) {
        Options options = options(call);
        if (options == null) {
            return;
        }
        if (!options.replace && call.lookupForWrite(1) != null) {
            call.fail("BUSYKEY Target key name already exists.");
            return;
        }
        long ttl = call.integerArg(2);
        if (call.failed()) {
            return;
        }
        if (ttl < 0) {
            call.fail("ERR Invalid TTL value, must be >= 0");
            return;
        }
        Args args = call.args();
        PayloadBytes payload =
                new PayloadBytes(args.length(3), (at, to, offset, count) -> args.read(3, at, to, offset, count));
        Restored restored = read(call, payload);
        if (restored == null) {
            return;
        }
        boolean replaces = options.replace && call.db().remove(args.array(1), args.offset(1), args.length(1));
        long expireAt = ttl == 0 ? -1 : options.absolute ? ttl : ttl + call.nowMillis();
        if (ttl != 0 && call.isDue(expireAt)) {
            call.stats().increment(Counter.EXPIRED_KEYS);
            if (replaces) {
                call.modified(1, NotifyClass.GENERIC, "del");
                call.propagation().deletion(call.settings().lazyfreeLazyServerDel);
            }
        } else {
            restored.putAt(1, expireAt);
            setAccessStats(call, options);
            call.modified(1, NotifyClass.GENERIC, "restore");
            if (!DumpPayload.isPortable(DumpPayload.footer(payload))) {
                propagatePortably(call, options, expireAt);
            } else if (ttl != 0 && !options.absolute) {
                propagate(call, options, expireAt, null);
            }
        }
        call.out().ok();
    }

    /**
     * Propagates the command with an absolute expiry time (ABSTTL), so that replication delay does not extend the TTL.
     *
     * @param payload replaces the original payload, unless it is null
     */
    private static void propagate(Call call, Options options, long expireAt, DumpPayload.@Nullable Encoder payload) {
        boolean relative = expireAt != -1 && !options.absolute;
        call.propagation().begin(call.argc() + (relative ? 1 : 0));
        for (int i = 0; i < call.argc(); i++) {
            if (i == 2 && relative) {
                call.propagation().integer(expireAt);
            } else if (i == 3 && payload != null) {
                call.propagation()
                        .streamArg(Math.toIntExact(payload.length()), queue -> payload.writeToMemory(queue::add));
            } else {
                call.propagation().copyArg(i);
            }
        }
        if (relative) {
            call.propagation().arg(ABSTTL);
        }
    }

    /**
     * Propagates a newer server's payload in the oldest format that holds the value. Field TTLs follow as commands,
     * because Redis and Valkey cannot read each other's encoding of them.
     */
    private void propagatePortably(Call call, Options options, long expireAt) {
        if (!call.propagation().propagates()) {
            return;
        }
        Args args = call.args();
        Object entry = Objects.requireNonNull(call.db().peekRaw(args.array(1), args.offset(1), args.length(1)));
        EntryPayloads payloads = new EntryPayloads(instance.config, call.nowMillis());
        if (!(Entries.value(entry) instanceof HashValue hash)) {
            propagate(call, options, expireAt, payloads.encoder(entry));
            return;
        }
        propagate(call, options, expireAt, payloads.withoutFieldTtls(hash));
        hash.forEach((field, _, fieldExpireAt) -> {
            if (fieldExpireAt >= 0) {
                call.propagation().begin(6, HPEXPIREAT, 1);
                call.propagation().integer(fieldExpireAt);
                call.propagation().arg(FIELDS);
                call.propagation().integer(1);
                call.propagation().arg(field.toArray());
            }
        });
    }

    private static void setAccessStats(Call call, Options options) {
        boolean lfu = call.keyspace().isLfu();
        Args args = call.args();
        if (lfu && options.frequency >= 0) {
            int access = Access.fromCounter((int) options.frequency, call.nowMillis());
            call.db().setAccess(args.array(1), args.offset(1), args.length(1), access);
        } else if (!lfu && options.idleSeconds >= 0) {
            int access = Access.fromIdleSeconds(options.idleSeconds, call.nowMillis());
            call.db().setAccess(args.array(1), args.offset(1), args.length(1), access);
        }
    }

    /** Parses the payload. Replies with an error and returns null if it is invalid or empty. */
    private @Nullable Restored read(Call call, PayloadBytes payload) {
        Restored restored = new Restored(instance.config, call);
        try {
            DumpPayload.readPieces(payload, !persistence.skipsChecksums(), restored);
            if (restored.refusedBytes > 0) {
                call.failDoesNotFit("a string of " + restored.refusedBytes + " bytes");
                return null;
            }
            if (restored.outOfMemory) {
                call.fail(Errors.OOM);
                return null;
            }
            if (!restored.isEmpty()) {
                return restored;
            }
        } catch (RdbFormatException bad) {
            if (bad.kind() == RdbFormatException.Kind.VERSION || bad.kind() == RdbFormatException.Kind.CHECKSUM) {
                call.fail("ERR DUMP payload version or checksum are wrong");
                return null;
            }
            if (bad.isUnsupported()) {
                call.fail("ERR Bad data format: " + bad.getMessage());
                return null;
            }
            instance.log.log(System.Logger.Level.DEBUG, bad.getMessage());
        } catch (IOException impossible) {
            throw new AssertionError("reading from memory cannot fail", impossible);
        }
        call.fail("ERR Bad data format");
        return null;
    }

    private static @Nullable Options options(Call call) {
        Options options = new Options();
        Args args = call.args();
        for (int i = 4; i < args.count(); i++) {
            boolean more = i + 1 < args.count();
            if (args.is(i, "replace")) {
                options.replace = true;
            } else if (args.is(i, "absttl")) {
                options.absolute = true;
            } else if (args.is(i, "idletime") && more && options.frequency == -1) {
                options.idleSeconds = amountArg(call, ++i, Long.MAX_VALUE, "ERR Invalid IDLETIME value, must be >= 0");
            } else if (args.is(i, "freq") && more && options.idleSeconds == -1) {
                options.frequency = amountArg(call, ++i, 255, "ERR Invalid FREQ value, must be >= 0 and <= 255");
            } else {
                call.fail(Errors.SYNTAX);
            }
            if (call.failed()) {
                return null;
            }
        }
        return options;
    }

    private static long amountArg(Call call, int arg, long max, String error) {
        long amount = call.integerArg(arg);
        if (!call.failed() && (amount < 0 || amount > max)) {
            call.fail(error);
        }
        return amount;
    }
}
