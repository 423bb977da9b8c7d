package dev.vedette.store.family.key;

import static dev.vedette.commands.AclCategory.DANGEROUS;
import static dev.vedette.commands.AclCategory.KEYSPACE;
import static dev.vedette.commands.CommandFlag.MOVABLEKEYS;
import static dev.vedette.commands.CommandFlag.WRITE;
import static dev.vedette.commands.KeySpec.ACCESS_DELETE;
import static dev.vedette.commands.KeySpec.at;
import static dev.vedette.store.command.Command.command;

import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.commands.KeySpec;
import dev.vedette.store.client.Migrations;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.command.OtherServers;
import dev.vedette.store.dataset.Dataset;
import dev.vedette.store.instance.Instance;
import dev.vedette.store.keyspace.Database;
import dev.vedette.store.keyspace.Entries;
import dev.vedette.store.keyspace.NotifyClass;
import dev.vedette.store.session.EndlessWait;
import dev.vedette.store.session.Session;
import dev.vedette.store.snapshot.EntryWriter;
import dev.vedette.wire.rdb.DumpPayload;
import dev.vedette.wire.resp.Reply;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * MIGRATE: moves keys to another server. The client blocks until the target replies, but the event loop does not.
 * Meanwhile, commands that would write to the keys wait in {@link dev.vedette.store.client.Migrations}.
 */
public final class MigrateCommand {

    private static final byte[] DEL = "DEL".getBytes(StandardCharsets.US_ASCII);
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
                .flags(WRITE, MOVABLEKEYS)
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
        int[] keys = new int[args.count() - options.keysFrom];
        for (int i = 0; i < keys.length; i++) {
            keys[i] = options.keysFrom + i;
        }
        return keys;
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
        List<List<byte[]>> commands = new ArrayList<>();
        for (int arg : keyArgs(args)) {
            Object entry = call.lookupNoTouch(arg);
            if (entry != null) {
                transfer.keys.add(args.bytes(arg));
                commands.add(restore(call, args.bytes(arg), entry, options.replace));
            }
        }
        if (commands.isEmpty()) {
            call.out().simple("NOKEY");
            return;
        }
        List<List<byte[]>> opening = new ArrayList<>();
        if (!options.login.isEmpty()) {
            opening.add(options.login);
        }
        opening.add(List.of(ascii("SELECT"), ascii(Integer.toString(database))));
        int port = args.isInteger(2) && args.integer(2) > 0 && args.integer(2) < 1 << 16 ? (int) args.integer(2) : 0;
        transfer.begin(
                new OtherServers.Address(args.latin(1), port, timeout <= 0 ? DEFAULT_TIMEOUT_MILLIS : timeout),
                opening,
                commands);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private List<byte[]> restore(Call call, byte[] key, Object entry, boolean replace) {
        long expireAt = Entries.expireAt(entry);
        long left = expireAt < 0 ? 0 : Math.max(1, expireAt - call.nowMillis());
        boolean compression = instance.config.getBool("rdbcompression");
        List<byte[]> words = new ArrayList<>(List.of(
                ascii("RESTORE"),
                key,
                ascii(Long.toString(left)),
                DumpPayload.write(compression, out -> EntryWriter.writeValue(out, entry))));
        if (replace) {
            words.add(ascii("REPLACE"));
        }
        return words;
    }

    /** A MIGRATE in progress, waiting for the target's replies. */
    private final class Transfer extends EndlessWait {
        private final Call call;

        private final Dispatcher dispatcher;
        private final Session session;
        private final Command command;
        private final Args args;
        private final Database database;
        private final boolean copy;
        private final long startNanos = System.nanoTime();
        private final List<byte[]> keys = new ArrayList<>();

        Transfer(Call call, boolean copy) {
            this.call = call;

            this.dispatcher = call.dispatcher();
            this.session = call.session();
            this.command = call.command();
            this.args = call.args().copy();
            this.database = call.db();
            this.copy = copy;
        }

        void begin(OtherServers.Address address, List<List<byte[]>> opening, List<List<byte[]>> commands) {
            call.waitFor(this);
            call.propagation().suppress();
            migrations.begin(database.number(), keys);
            int openings = opening.size();
            otherServers.ask(
                    address,
                    opening,
                    commands,
                    replies -> dispatcher.scripts().afterwards(() -> onReplies(replies, openings)));
        }

        /** Deletes the keys that the target restored (unless COPY), then replies with OK or the first error. */
        private void onReplies(List<Reply> replies, int openings) {
            instance.clock.tick();
            String error = replies.size() < openings + keys.size()
                    ? "IOERR error or timeout " + (replies.isEmpty() ? "writing" : "reading") + " to target instance"
                    : null;
            List<byte[]> restored = new ArrayList<>();
            for (int i = replies.size() - 1; i >= 0; i--) {
                if (replies.get(i) instanceof Reply.Error(String text)) {
                    error = "ERR Target instance replied with error: " + text;
                } else if (i >= openings) {
                    restored.add(keys.get(i - openings));
                }
            }
            if (!copy && !dataset.replication.isReplica()) {
                remove(restored);
            } else if (!copy) {
                error = "ERR this server became a replica during MIGRATE; the keys were copied but not deleted";
            }
            migrations.end(database.number(), keys);
            String finalError = error;
            if (session.waiting == this) {
                long nanos = System.nanoTime() - startNanos;
                dispatcher.blocked().completeWait(session, command, args, () -> reply(finalError), nanos);
            } else {
                dataset.changes.endUnit(true);
            }
        }

        private void reply(@Nullable String error) {
            if (error == null) {
                session.replies().ok();
            } else {
                session.replies().error(error);
            }
        }

        private void remove(List<byte[]> restored) {
            List<byte[]> words = new ArrayList<>(List.of(DEL));
            for (byte[] key : restored) {
                if (database.remove(key, 0, key.length)) {
                    words.add(key);
                    dataset.persistence.dirty++;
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
