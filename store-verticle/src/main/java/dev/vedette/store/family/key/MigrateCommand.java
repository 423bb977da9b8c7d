package dev.vedette.store.family.key;

import static dev.vedette.commands.AclCategory.DANGEROUS;
import static dev.vedette.commands.AclCategory.KEYSPACE;
import static dev.vedette.commands.CommandFlag.MIGRATES_KEYS;
import static dev.vedette.commands.CommandFlag.MOVABLEKEYS;
import static dev.vedette.commands.CommandFlag.WRITE;
import static dev.vedette.commands.KeySpec.ACCESS_DELETE;
import static dev.vedette.commands.KeySpec.at;
import static dev.vedette.store.command.Command.command;

import dev.vedette.bus.local.StreamBytes;
import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.commands.KeySpec;
import dev.vedette.keyspace.Database;
import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.net.HostPort;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.DeferredCall;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.command.OtherServers;
import dev.vedette.store.persistence.snapshot.EntryPayloads;
import dev.vedette.store.state.change.ByteQueue;
import dev.vedette.store.state.client.Migrations;
import dev.vedette.store.state.dataset.Dataset;
import dev.vedette.store.state.gate.HeldReplies;
import dev.vedette.store.state.instance.Instance;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.DataNames;
import dev.vedette.wire.rdb.DataFeature;
import dev.vedette.wire.rdb.DumpPayload;
import dev.vedette.wire.resp.Reply;
import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * MIGRATE: moves keys to another server. The client blocks until the target replies, but the event loop does not.
 * Hashes with field TTLs that the target rejects are sent again in Valkey's format. Meanwhile, commands that would write to the keys wait in {@link dev.vedette.store.state.client.Migrations}.
 */
public final class MigrateCommand {

    private static final byte[] DEL = "DEL".getBytes(StandardCharsets.US_ASCII);
    private static final String TARGET_ERROR = "ERR Target instance replied with error: ";
    private static final String NOT_COMMITTED =
            "NOREPLICAS The write quorum did not confirm the keys, so MIGRATE sent none of them";
    private static final String TOO_LARGE =
            "OOM MIGRATE cannot send a value of more than 2000 MB; use a replica or slot migration";
    private static final long PAYLOAD_BYTES_MAX = 2000L << 20;
    private static final long MEMORY_CHECK_BYTES = 8 << 20;
    private static final int FIRST_OPTION = 6;
    private static final long DEFAULT_TIMEOUT_MILLIS = 1000;

    private final Instance instance;
    private final Dataset dataset;
    private final Migrations migrations;
    private final OtherServers otherServers;

    public MigrateCommand(Instance instance, Dataset dataset, Migrations migrations, OtherServers otherServers) {
        this.instance = instance;
        this.dataset = dataset;
        this.migrations = migrations;
        this.otherServers = otherServers;
    }

    public List<Command> family() {
        return List.of(command("migrate", "Moves keys to another server.")
                .since("2.6.0")
                .complexity("O(N) for N bytes serialized, sent and restored.")
                .arity(-6)
                .flags(WRITE, MOVABLEKEYS, MIGRATES_KEYS)
                .acl(KEYSPACE, DANGEROUS)
                .keys(
                        at(3, ACCESS_DELETE),
                        new KeySpec(
                                0,
                                "KEYS",
                                -2,
                                new KeySpec.Range(-1, 1, 0),
                                List.of("RW", "access", "delete", "incomplete")))
                .keyFinder(MigrateCommand::keyArgs)
                .secrets(MigrateCommand::isSecret)
                .tips("nondeterministic_output")
                .runs(this::migrate));
    }

    // ------------------------------------------------------------------ arguments

    /** The options that follow the timeout argument. */
    private static final class Options {
        private boolean copy;
        private boolean replace;
        private final List<byte[]> login = new ArrayList<>();
        private int keysFrom;
        private boolean invalid;

        static Options of(Args args) {
            Options options = new Options();
            int i = FIRST_OPTION;
            while (i < args.count() && options.keysFrom == 0 && !options.invalid) {
                i += options.take(args, i);
            }
            return options;
        }

        /** Parses the option at argument {@code i} and returns the number of arguments consumed. */
        private int take(Args args, int i) {
            int left = args.count() - i - 1;
            if (args.is(i, "copy")) {
                copy = true;
            } else if (args.is(i, "replace")) {
                replace = true;
            } else if (args.is(i, "auth") && left >= 1) {
                login(args, i, 1);
                return 2;
            } else if (args.is(i, "auth2") && left >= 2) {
                login(args, i, 2);
                return 3;
            } else if (args.is(i, "keys")) {
                keysFrom = i + 1;
            } else {
                invalid = true;
            }
            return 1;
        }

        private void login(Args args, int i, int words) {
            login.clear();
            login.add("AUTH".getBytes(StandardCharsets.US_ASCII));
            for (int word = 1; word <= words; word++) {
                login.add(args.bytes(i + word));
            }
        }
    }

    private static int[] keyArgs(Args args) {
        Options options = Options.of(args);
        if (options.keysFrom == 0) {
            return new int[] {3};
        }
        return IntStream.range(options.keysFrom, args.count()).toArray();
    }

    private static boolean isSecret(Args args, int arg) {
        for (int i = FIRST_OPTION; i < arg && !args.is(i, "keys"); i++) {
            int secrets = args.is(i, "auth") ? 1 : args.is(i, "auth2") ? 2 : 0;
            if (arg <= i + secrets) {
                return true;
            }
            i += secrets;
        }
        return false;
    }

    // ------------------------------------------------------------------ sending

    private void migrate(Call call) {
        Args args = call.args();
        Options options = Options.of(args);
        if (options.invalid) {
            call.fail(Errors.SYNTAX);
            return;
        }
        if (options.keysFrom > 0 && args.length(3) > 0) {
            call.fail("ERR When using MIGRATE KEYS option, the key argument must be set to the empty string");
            return;
        }
        long timeout = call.integerArg(5);
        int database = call.failed() ? 0 : call.intArg(4);
        if (call.failed()) {
            return;
        }
        if (!call.mayBlock() || call.inScript()) {
            call.fail("ERR MIGRATE is not allowed in a transaction or script, because it blocks on the target");
            return;
        }
        Transfer transfer = new Transfer(call, options.copy);
        EntryPayloads payloads = new EntryPayloads(instance.config, call.nowMillis());
        long totalBytes = 0;
        for (int arg : keyArgs(args)) {
            Object entry = call.lookupNoTouch(arg);
            if (entry != null) {
                byte[] key = args.bytes(arg);
                Set<DataFeature> features = payloads.features(entry);
                DumpPayload.Encoder payload = payloads.encoder(entry);
                // Field TTLs need a second encoding.
                totalBytes += payload.length() * (features.contains(DataFeature.FIELD_TTL) ? 2 : 1);
                if (!fits(call, payload.length(), totalBytes)) {
                    transfer.items.forEach(Item::release);
                    return;
                }
                StreamBytes forValkey = features.contains(DataFeature.FIELD_TTL)
                        ? restore(call, key, entry, payloads.forValkey(entry), options.replace)
                        : null;
                transfer.items.add(
                        new Item(key, features, restore(call, key, entry, payload, options.replace), forValkey));
            }
        }
        if (transfer.items.isEmpty()) {
            call.out().simple("NOKEY");
            return;
        }
        List<List<byte[]>> opening = new ArrayList<>();
        if (!options.login.isEmpty()) {
            opening.add(options.login);
        }
        opening.add(List.of(ByteText.bytes("SELECT"), ByteText.bytes(Integer.toString(database))));
        int port = args.isInteger(2) && args.integer(2) > 0 && args.integer(2) < 1 << 16 ? (int) args.integer(2) : 0;
        transfer.begin(new HostPort(args.latin(1), port), timeout <= 0 ? DEFAULT_TIMEOUT_MILLIS : timeout, opening);
    }

    /** Replies with an error and returns false if a payload, or all payloads so far, are too long. */
    private static boolean fits(Call call, long payloadBytes, long totalBytes) {
        if (payloadBytes > PAYLOAD_BYTES_MAX) {
            call.fail(TOO_LARGE);
        } else if (totalBytes > MEMORY_CHECK_BYTES && !call.hasRoomFor(totalBytes)) {
            call.failDoesNotFit("the " + totalBytes + " bytes that MIGRATE would send");
        }
        return !call.failed();
    }

    /** Returns the encoded RESTORE command, off-heap if it is long. The caller must release it. */
    private static StreamBytes restore(
            Call call, byte[] key, Object entry, DumpPayload.Encoder payload, boolean replace) {
        long expireAt = Entries.expireAt(entry);
        long left = expireAt < 0 ? 0 : Math.max(1, expireAt - call.nowMillis());
        String name = call.inClusterMode() ? "RESTORE-ASKING" : "RESTORE";
        byte[] head = ByteText.bytes((replace ? "*5\r\n" : "*4\r\n") + bulk(name) + bulk(ByteText.of(key))
                + bulk(Long.toString(left)) + "$" + payload.length() + "\r\n");
        byte[] tail = ByteText.bytes("\r\n" + (replace ? bulk("REPLACE") : ""));
        ByteQueue command = new ByteQueue();
        command.add(head, 0, head.length);
        payload.writeToMemory(command::add);
        command.add(tail, 0, tail.length);
        return command.takeAll();
    }

    private static String bulk(String argument) {
        return "$" + argument.length() + "\r\n" + argument + "\r\n";
    }

    /** One key of a transfer. */
    private static final class Item {
        private final byte[] key;
        private final Set<DataFeature> features;
        private final StreamBytes restore;
        /** The RESTORE command to try if the target rejects the first payload. */
        private final @Nullable StreamBytes forValkey;
        /** The target's latest reply, or null if it has not arrived. */
        private @Nullable Reply reply;

        Item(byte[] key, Set<DataFeature> features, StreamBytes restore, @Nullable StreamBytes forValkey) {
            this.key = key;
            this.features = features;
            this.restore = restore;
            this.forValkey = forValkey;
        }

        void release() {
            restore.release();
            if (forValkey != null) {
                forValkey.release();
            }
        }

        boolean isFormatRejected() {
            return reply instanceof Reply.Error(String text)
                    && (text.contains("DUMP payload version") || text.contains("Bad data format"));
        }

        /** Returns the likely cause of a rejected payload, or an empty string. */
        String explanation(int database) {
            return !isFormatRejected() || features.isEmpty()
                    ? ""
                    : " (" + DataNames.describeKey(key, database) + " has "
                            + Collections.max(features).requirement() + ")";
        }
    }

    /** A MIGRATE in progress, waiting for the target's replies. */
    private final class Transfer extends DeferredCall implements HeldReplies.Outlet {
        private final Call call;
        private final Dispatcher dispatcher;
        private final Database database;
        private final boolean copy;
        private final List<Item> items = new ArrayList<>();
        private Runnable sendKeys = () -> {};
        private @Nullable String openingError;

        Transfer(Call call, boolean copy) {
            super(call, Work.WRITE);
            this.call = call;
            this.dispatcher = call.dispatcher();
            this.database = call.db();
            this.copy = copy;
        }

        void begin(HostPort address, long timeoutMillis, List<List<byte[]>> opening) {
            List<StreamBytes> commands =
                    items.stream().map(item -> item.restore).toList();
            call.waitFor(this);
            call.propagation().suppress();
            migrations.begin(database.number(), keys());
            sendKeys = () -> send(
                    address,
                    timeoutMillis,
                    opening,
                    items,
                    commands,
                    () -> retryForValkey(address, timeoutMillis, opening));
            // With a write quorum, the values are output like a reply: they may be uncommitted, or stale.
            HeldReplies held = new HeldReplies(dataset.gate, session, this);
            held.joinRound();
            if (!dataset.gate.hasRounds() || held.submit(false)) {
                sendKeys.run();
            }
        }

        @Override
        public void passed(ByteBuf piece) {
            throw new IllegalStateException("a transfer holds no bytes");
        }

        @Override
        public void released() {
            betweenCommands(sendKeys);
        }

        @Override
        public void discarded() {
            betweenCommands(() -> {
                items.forEach(Item::release);
                migrations.end(database.number(), keys());
                if (isWanted()) {
                    dispatcher.blocked().endWait(session, NOT_COMMITTED);
                }
            });
        }

        private void betweenCommands(Runnable task) {
            instance.clock.after(1, () -> dispatcher.scripts().afterwards(task));
        }

        private List<byte[]> keys() {
            return items.stream().map(item -> item.key).toList();
        }

        /** Sends one command per item, stores the replies and then runs {@code next}. */
        private void send(
                HostPort address,
                long timeoutMillis,
                List<List<byte[]>> opening,
                List<Item> sent,
                List<StreamBytes> commands,
                Runnable next) {
            otherServers.ask(address, timeoutMillis, opening, commands, replies -> {
                for (int i = Math.min(opening.size(), replies.size()) - 1; i >= 0; i--) {
                    if (replies.get(i) instanceof Reply.Error(String text)) {
                        openingError = TARGET_ERROR + text;
                    }
                }
                if (replies.isEmpty()) {
                    openingError = "IOERR error or timeout writing to target instance";
                }
                for (int i = 0; i < sent.size(); i++) {
                    int at = opening.size() + i;
                    sent.get(i).reply = at < replies.size() ? replies.get(at) : null;
                }
                dispatcher.scripts().afterwards(next);
            });
        }

        private void retryForValkey(HostPort address, long timeoutMillis, List<List<byte[]>> opening) {
            List<Item> again = new ArrayList<>();
            List<StreamBytes> commands = new ArrayList<>();
            for (Item item : items) {
                if (item.forValkey != null && item.isFormatRejected()) {
                    again.add(item);
                    commands.add(item.forValkey);
                }
            }
            if (again.isEmpty()) {
                conclude();
            } else {
                send(address, timeoutMillis, opening, again, commands, this::conclude);
            }
        }

        /** Deletes the keys that the target restored (unless COPY), then replies with OK or the first error. */
        private void conclude() {
            instance.clock.tick();
            String error = null;
            List<byte[]> restored = new ArrayList<>();
            for (Item item : items.reversed()) {
                if (item.reply instanceof Reply.Error(String text)) {
                    error = TARGET_ERROR + text + item.explanation(database.number());
                } else if (item.reply != null) {
                    restored.add(item.key);
                } else if (error == null) {
                    error = "IOERR error or timeout reading to target instance";
                }
            }
            if (openingError != null) {
                error = openingError;
            }
            if (!copy && !dataset.replication.isReplica()) {
                remove(restored);
            } else if (!copy) {
                error = "ERR this server became a replica during MIGRATE; the keys were copied but not deleted";
            }
            items.forEach(Item::release);
            migrations.end(database.number(), keys());
            if (isWanted()) {
                finish(error);
                dispatcher.blocked().afterCommand();
            } else {
                dataset.changes.endUnit(true);
            }
        }

        private void remove(List<byte[]> restored) {
            List<byte[]> words = new ArrayList<>(List.of(DEL));
            for (byte[] key : restored) {
                if (database.remove(key, 0, key.length)) {
                    words.add(key);
                    dataset.persistence.countChanges(1);
                    dataset.keyChanges.touched(database, key);
                    dataset.keyChanges.publish(NotifyClass.GENERIC, "del", key, database.number());
                }
            }
            if (words.size() > 1 && dataset.keyChanges.propagates()) {
                dataset.changes.add(database.number(), words.toArray(new byte[0][]));
            }
        }
    }
}
