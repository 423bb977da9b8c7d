package dev.vedette.store.family.key;

import static dev.vedette.commands.AclCategory.DANGEROUS;
import static dev.vedette.commands.AclCategory.KEYSPACE;
import static dev.vedette.commands.CommandFlag.READONLY;
import static dev.vedette.commands.CommandFlag.TOUCHES_ARBITRARY_KEYS;
import static dev.vedette.store.command.Command.command;

import dev.vedette.keyspace.Database;
import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.ExpiryMode;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.KeyScan;
import dev.vedette.store.command.ScanOptions;
import dev.vedette.store.state.reply.Replies;
import dev.vedette.syntax.Glob;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Commands that iterate over or sample the keyspace: SCAN, KEYS and RANDOMKEY. */
public final class ScanCommands {

    /** Maximum attempts to find an unexpired key on a replica, which cannot delete expired keys. */
    private static final int TRIES_MAX = 100;

    public static final List<Command> FAMILY = List.of(
            command("scan", "Iterates over the database's keys with a cursor.")
                    .since("2.8.0")
                    .complexity("O(1) per call, O(N) for a full iteration over N keys.")
                    .arity(-2)
                    .flags(READONLY, TOUCHES_ARBITRARY_KEYS)
                    .acl(KEYSPACE)
                    .tips("nondeterministic_output", "request_policy:special")
                    .runs(ScanCommands::scan),
            command("keys", "Lists all keys that match a pattern in one reply.")
                    .complexity("O(N) for N keys in the database.")
                    .arity(2)
                    .flags(READONLY)
                    .acl(KEYSPACE, DANGEROUS)
                    .tips("request_policy:all_shards", "nondeterministic_output_order")
                    .runs(ScanCommands::keys),
            command("randomkey", "Returns a random key.")
                    .arity(1)
                    .flags(READONLY, TOUCHES_ARBITRARY_KEYS)
                    .acl(KEYSPACE)
                    .tips("request_policy:all_shards", "nondeterministic_output")
                    .runs(ScanCommands::randomkey));

    private ScanCommands() {}

    private static void scan(Call call) {
        long cursor = ScanOptions.cursorArg(call, 1);
        if (call.failed()) {
            return;
        }
        ScanOptions options = ScanOptions.parse(call, 2, ScanOptions.Target.KEYS);
        if (options == null) {
            return;
        }
        KeyScan step = new KeyScan(call, options);
        int mark = ScanOptions.open(call);
        long next = call.db().scan(cursor, options.count(), step::visit);
        ScanOptions.close(call, mark, next, step.written());
        step.removeExpired();
    }

    private static void keys(Call call) {
        byte[] glob = call.bytes(1);
        boolean all = glob.length == 1 && glob[0] == '*';
        Replies out = call.out();
        int mark = out.open();
        int[] written = {0};
        call.db().forEachVisible(entry -> {
            boolean matches = all
                    || Glob.matches(
                            glob, Entries.keyArray(entry), Entries.keyOffset(entry), Entries.keyLength(entry), false);
            if (matches && !KeyScan.isExpired(entry, call)) {
                KeyScan.writeKey(out, entry);
                written[0]++;
            }
        });
        out.closeArray(mark, written[0]);
    }

    private static void randomkey(Call call) {
        Object entry = random(call);
        if (entry == null) {
            call.out().nil();
        } else {
            KeyScan.writeKey(call.out(), entry);
        }
    }

    private static @Nullable Object random(Call call) {
        Database database = call.db();
        for (int tries = 1; ; tries++) {
            Object entry = database.random();
            if (entry == null || !KeyScan.isExpired(entry, call)) {
                return entry;
            }
            // Where expired keys are not deleted, as on a replica or during a pause, the search might never end.
            boolean staysExpired = call.keyspace().expiryMode() != ExpiryMode.DELETE;
            if (database.visibleTtlCount() == database.visibleSize() && staysExpired && tries == TRIES_MAX) {
                return entry;
            }
            byte[] key = Entries.key(entry);
            database.peek(key, 0, key.length);
        }
    }
}
