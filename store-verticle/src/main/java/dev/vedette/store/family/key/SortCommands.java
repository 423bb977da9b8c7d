package dev.vedette.store.family.key;

import static dev.vedette.commands.AclCategory.DANGEROUS;
import static dev.vedette.commands.AclCategory.LIST;
import static dev.vedette.commands.AclCategory.SET;
import static dev.vedette.commands.AclCategory.SORTEDSET;
import static dev.vedette.commands.CommandFlag.DENYOOM;
import static dev.vedette.commands.CommandFlag.MOVABLEKEYS;
import static dev.vedette.commands.CommandFlag.READONLY;
import static dev.vedette.commands.CommandFlag.WRITE;
import static dev.vedette.commands.KeySpec.OVERWRITE;
import static dev.vedette.commands.KeySpec.READ;
import static dev.vedette.commands.KeySpec.at;
import static dev.vedette.commands.KeySpec.unknown;
import static dev.vedette.store.command.Command.command;

import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.keyspace.Value;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import dev.vedette.store.platform.collation.ServerCollation;
import dev.vedette.store.type.list.ListValue;
import dev.vedette.store.type.set.SetValue;
import dev.vedette.store.type.sortedset.SortedSetValue;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.HashSlot;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** SORT and SORT_RO. */
public final class SortCommands {

    private static final int ELEMENTS_PER_RPUSH = 512;

    private static final String COMPLEXITY =
            "O(N+M*log(N)) for N elements, M of which are returned; O(N) when nothing is sorted.";

    private final ServerCollation collation;

    /** Creates the commands. {@code collation} provides the string order for ALPHA. */
    public SortCommands(ServerCollation collation) {
        this.collation = collation;
    }

    /** Returns the command declarations. */
    public List<Command> family() {
        return List.of(
                command("sort", "Sorts the elements of a list, set or sorted set, and optionally stores the result.")
                        .complexity(COMPLEXITY)
                        .arity(-2)
                        .flags(WRITE, DENYOOM, MOVABLEKEYS)
                        .acl(SET, SORTEDSET, LIST, DANGEROUS)
                        .keys(at(1, READ), unknown(READ), unknown(OVERWRITE))
                        .keyFinder(SortCommands::keys)
                        .runs(call -> sort(call, true)),
                command("sort_ro", "Sorts the elements of a list, set or sorted set.")
                        .since("7.0.0")
                        .complexity(COMPLEXITY)
                        .arity(-2)
                        .flags(READONLY, MOVABLEKEYS)
                        .acl(SET, SORTEDSET, LIST, DANGEROUS)
                        .keys(at(1, READ), unknown(READ))
                        .keyFinder(args -> new int[] {1})
                        .runs(call -> sort(call, false)));
    }

    /** Returns the argument indexes of the source key and the STORE key. If STORE is repeated, the last one applies. */
    private static int[] keys(Args args) {
        int storeArg = 0;
        for (int i = 2; i < args.count(); i++) {
            if (args.is(i, "limit")) {
                i += 2;
            } else if (args.is(i, "get") || args.is(i, "by")) {
                i++;
            } else if (args.is(i, "store") && i + 1 < args.count()) {
                storeArg = i + 1;
            }
        }
        return storeArg == 0 ? new int[] {1} : new int[] {1, storeArg};
    }

    private void sort(Call call, boolean mayStore) {
        Sorting sorting = new Sorting(call, collation);
        if (!options(call, sorting, mayStore)) {
            return;
        }
        Object entry = call.lookup(1);
        Value value = entry == null ? null : Entries.value(entry);
        if (entry != null && !isSortable(value)) {
            call.fail(Errors.WRONGTYPE);
            return;
        }
        sorting.run(value);
        if (call.failed()) {
            return;
        }
        if (sorting.storeArg == 0) {
            sorting.reply(call.out());
        } else {
            store(call, sorting);
        }
    }

    private static boolean isSortable(@Nullable Value value) {
        return value instanceof ListValue || value instanceof SetValue || value instanceof SortedSetValue;
    }

    /** Parses the options. Replies with an error and returns false if they are invalid. */
    private static boolean options(Call call, Sorting sorting, boolean mayStore) {
        Args args = call.args();
        for (int i = 2; i < args.count() && !call.failed(); i++) {
            int left = args.count() - i - 1;
            if (args.is(i, "asc")) {
                sorting.descending = false;
            } else if (args.is(i, "desc")) {
                sorting.descending = true;
            } else if (args.is(i, "alpha")) {
                sorting.alphabetical = true;
            } else if (args.is(i, "limit") && left >= 2) {
                sorting.limitStart = call.integerArg(i + 1);
                if (!call.failed()) {
                    sorting.limitCount = call.integerArg(i + 2);
                }
                i += 2;
            } else if (mayStore && args.is(i, "store") && left >= 1) {
                sorting.storeArg = ++i;
            } else if (args.is(i, "by") && left >= 1) {
                sorting.by(args.bytes(++i));
                refuseOtherSlots(call, new SortPattern(args.bytes(i)), "BY");
                refuseHiddenKeys(call, !sorting.unsorted, "BY");
            } else if (args.is(i, "get") && left >= 1) {
                sorting.gets.add(new SortPattern(args.bytes(++i)));
                refuseOtherSlots(call, sorting.gets.getLast(), "GET");
                refuseHiddenKeys(call, true, "GET");
            } else {
                call.fail(Errors.SYNTAX);
            }
        }
        return !call.failed();
    }

    /**
     * Rejects a BY or GET pattern unless the user may read all keys, because ACLs cannot check the keys that a pattern
     * expands to.
     */
    private static void refuseHiddenKeys(Call call, boolean readsKeys, String option) {
        if (readsKeys && !call.failed() && !call.mayReadAllKeys()) {
            call.fail("ERR " + option + " option of SORT denied due to insufficient ACL permissions.");
        }
    }

    private static void refuseOtherSlots(Call call, SortPattern pattern, String option) {
        if (call.inClusterMode() && !pattern.staysInSlot(HashSlot.of(call.bytes(1)))) {
            call.fail("ERR " + option + " option of SORT denied in Cluster mode when keys formed by the pattern may be"
                    + " in different slots.");
        }
    }

    private static void store(Call call, Sorting sorting) {
        int arg = sorting.storeArg;
        ListValue list = sorting.toList(call.settings().listMaxListpackSize);
        long size = list.size();
        if (size > 0) {
            call.put(arg, list);
            call.modified(arg, NotifyClass.LIST, "sortstore");
            call.addChanges(size - 1);
        } else if (call.remove(arg)) {
            call.modified(arg, NotifyClass.GENERIC, "del");
        }
        // An empty result needs this too: a replica that rejects a weight would keep the old destination.
        if (call.changes() > 0 && sorting.mayDifferOnReplicas()) {
            propagateResult(call, arg, list);
        }
        call.out().integer(size);
    }

    private static void propagateResult(Call call, int keyArg, ListValue list) {
        call.propagation().command(ByteText.bytes("DEL"), call.bytes(keyArg));
        ListValue.Cursor at = list.forward(0);
        for (long i = 0; at.next(); i++) {
            if (i % ELEMENTS_PER_RPUSH == 0) {
                call.propagation()
                        .begin(
                                2 + (int) Math.min(ELEMENTS_PER_RPUSH, list.size() - i),
                                ByteText.bytes("RPUSH"),
                                keyArg);
            }
            call.propagation().arg(at.toArray());
        }
    }
}
