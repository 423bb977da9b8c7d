package dev.vedette.store.family.key;

import static dev.vedette.commands.AclCategory.KEYSPACE;
import static dev.vedette.commands.CommandFlag.FAST;
import static dev.vedette.commands.CommandFlag.READONLY;
import static dev.vedette.commands.CommandFlag.WRITE;
import static dev.vedette.commands.KeySpec.READ;
import static dev.vedette.commands.KeySpec.UPDATE;
import static dev.vedette.commands.KeySpec.at;
import static dev.vedette.store.command.Command.command;

import dev.vedette.commands.Args;
import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Key expiry: EXPIRE, TTL, PERSIST and related commands. */
public final class ExpiryCommands {

    private static final byte[] PEXPIREAT = "PEXPIREAT".getBytes(StandardCharsets.US_ASCII);
    private static final String NONDETERMINISTIC = "nondeterministic_output";

    private static final int NX = 1;
    private static final int XX = 1 << 1;
    private static final int GT = 1 << 2;
    private static final int LT = 1 << 3;

    public static final List<Command> FAMILY = List.of(
            setter("expire", "Sets a key's TTL in seconds.", "1.0.0").runs(call -> expire(call, true, true)),
            setter("pexpire", "Sets a key's TTL in milliseconds.", "2.6.0").runs(call -> expire(call, false, true)),
            setter("expireat", "Makes a key expire at a Unix time in seconds.", "1.2.0")
                    .runs(call -> expire(call, true, false)),
            setter("pexpireat", "Makes a key expire at a Unix time in milliseconds.", "2.6.0")
                    .runs(call -> expire(call, false, false)),
            getter("ttl", "Returns a key's remaining TTL in seconds.", "1.0.0")
                    .tips(NONDETERMINISTIC)
                    .runs(call -> reply(call, true, true)),
            getter("pttl", "Returns a key's remaining TTL in milliseconds.", "2.6.0")
                    .tips(NONDETERMINISTIC)
                    .runs(call -> reply(call, false, true)),
            getter("expiretime", "Returns a key's expiry as Unix time in seconds.", "7.0.0")
                    .runs(call -> reply(call, true, false)),
            getter("pexpiretime", "Returns a key's expiry as Unix time in milliseconds.", "7.0.0")
                    .runs(call -> reply(call, false, false)),
            command("persist", "Removes a key's TTL.")
                    .since("2.2.0")
                    .arity(2)
                    .flags(WRITE, FAST)
                    .acl(KEYSPACE)
                    .keys(at(1, UPDATE))
                    .runs(ExpiryCommands::persist));

    private static Command setter(String name, String summary, String since) {
        return command(name, summary)
                .since(since)
                .arity(-3)
                .flags(WRITE, FAST)
                .acl(KEYSPACE)
                .keys(at(1, UPDATE));
    }

    private static Command getter(String name, String summary, String since) {
        return command(name, summary)
                .since(since)
                .arity(2)
                .flags(READONLY, FAST)
                .acl(KEYSPACE)
                .keys(at(1, READ));
    }

    private ExpiryCommands() {}

    // ------------------------------------------------------------------ setting TTLs

    private static void expire(Call call, boolean seconds, boolean relative) {
        int conditions = conditions(call);
        if (call.failed()) {
            return;
        }
        long at = timeArg(call, seconds, relative);
        if (call.failed()) {
            return;
        }
        Object entry = call.lookupForWrite(1);
        if (entry == null || !conditionsHold(conditions, Entries.expireAt(entry), at)) {
            call.out().integer(0);
            return;
        }
        if (call.isDue(at)) {
            call.remove(1);
            call.modified(1, NotifyClass.GENERIC, "del");
            call.propagation().deletion(call.settings().lazyfreeLazyExpire);
        } else {
            // A replica can receive a time before 1970. Clamp it, because -1 means "no expiry".
            call.setExpireAt(1, Math.max(0, at));
            call.modified(1, NotifyClass.GENERIC, "expire");
            propagate(call, at);
        }
        call.out().integer(1);
    }

    private static void propagate(Call call, long at) {
        call.propagation().begin(call.argc(), PEXPIREAT, 1);
        call.propagation().integer(at);
        for (int i = 3; i < call.argc(); i++) {
            call.propagation().copyArg(i);
        }
    }

    private static int conditions(Call call) {
        Args args = call.args();
        int conditions = 0;
        for (int i = 3; i < args.count(); i++) {
            if (args.is(i, "nx")) {
                conditions |= NX;
            } else if (args.is(i, "xx")) {
                conditions |= XX;
            } else if (args.is(i, "gt")) {
                conditions |= GT;
            } else if (args.is(i, "lt")) {
                conditions |= LT;
            } else {
                call.fail("ERR Unsupported option " + args.latin(i));
                return 0;
            }
        }
        if ((conditions & NX) != 0 && conditions != NX) {
            call.fail("ERR NX and XX, GT or LT options at the same time are not compatible");
        } else if ((conditions & (GT | LT)) == (GT | LT)) {
            call.fail("ERR GT and LT options at the same time are not compatible");
        }
        return conditions;
    }

    private static long timeArg(Call call, boolean seconds, boolean relative) {
        long time = call.integerArg(2);
        if (call.failed()) {
            return 0;
        }
        long limit = Long.MAX_VALUE / 1000;
        boolean fits = !seconds || time <= limit && time >= -limit;
        long millis = seconds && fits ? time * 1000 : time;
        long base = relative ? call.nowMillis() : 0;
        if (!fits || millis > Long.MAX_VALUE - base) {
            call.fail("ERR invalid expire time in '" + call.command().fullName() + "' command");
            return 0;
        }
        return millis + base;
    }

    /**
     * Returns true if the NX, XX, GT and LT conditions allow replacing the expiry {@code present} with {@code at}. A
     * key without a TTL is treated as expiring infinitely late.
     */
    private static boolean conditionsHold(int conditions, long present, long at) {
        boolean persistent = present < 0;
        if ((conditions & NX) != 0 && !persistent || (conditions & XX) != 0 && persistent) {
            return false;
        }
        if ((conditions & GT) != 0 && (persistent || at <= present)) {
            return false;
        }
        return (conditions & LT) == 0 || persistent || at < present;
    }

    private static void persist(Call call) {
        Object entry = call.lookupForWrite(1);
        if (entry == null || Entries.expireAt(entry) < 0) {
            call.out().integer(0);
            return;
        }
        call.setExpireAt(1, -1);
        call.modified(1, NotifyClass.GENERIC, "persist");
        call.out().integer(1);
    }

    // ------------------------------------------------------------------ reading TTLs

    private static void reply(Call call, boolean seconds, boolean relative) {
        Object entry = call.lookupNoTouch(1);
        if (entry == null) {
            call.out().integer(-2);
            return;
        }
        long at = Entries.expireAt(entry);
        if (at < 0) {
            call.out().integer(-1);
            return;
        }
        long millis = Math.max(0, relative ? at - call.nowMillis() : at);
        call.out().integer(seconds ? (millis + 500) / 1000 : millis);
    }
}
