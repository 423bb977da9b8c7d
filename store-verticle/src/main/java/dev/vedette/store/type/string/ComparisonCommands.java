package dev.vedette.store.type.string;

import static dev.vedette.commands.CommandFlag.FAST;
import static dev.vedette.commands.CommandFlag.READONLY;
import static dev.vedette.commands.CommandFlag.WRITE;
import static dev.vedette.commands.KeySpec.DELETE;
import static dev.vedette.commands.KeySpec.READ;
import static dev.vedette.commands.KeySpec.REMOVE;
import static dev.vedette.commands.KeySpec.at;
import static dev.vedette.store.type.string.StringCommands.string;

import dev.vedette.commands.Errors;
import dev.vedette.keyspace.Entries;
import dev.vedette.store.command.Call;
import dev.vedette.store.command.Command;
import java.util.List;

/** Compare-and-delete: Redis's DELEX and DIGEST, and Valkey's DELIFEQ. Deletions are propagated without conditions. */
final class ComparisonCommands {

    public static final List<Command> FAMILY = List.of(
            string("delex", "Deletes a key, optionally only if its string value or digest meets a condition.")
                    .since("8.4.0")
                    .complexity("O(N) for a string of N bytes.")
                    .arity(-2)
                    .flags(WRITE, FAST)
                    .keys(at(1, List.of("RW", "delete", "variable_flags")))
                    .keyFlags(args -> args.count() > 2 && Comparison.of(args, 2) != null ? DELETE : REMOVE)
                    .runs(ComparisonCommands::delex),
            string("delifeq", "Deletes a key if it holds the given string.")
                    .since("9.0.0")
                    .complexity("O(N) for a string of N bytes.")
                    .arity(3)
                    .flags(WRITE, FAST)
                    .keys(at(1, REMOVE))
                    .runs(ComparisonCommands::delifeq),
            string("digest", "Returns the XXH3 hash of a string, for the IFDEQ and IFDNE conditions.")
                    .since("8.4.0")
                    .complexity("O(N) for a string of N bytes.")
                    .arity(2)
                    .flags(READONLY, FAST)
                    .keys(at(1, READ))
                    .runs(ComparisonCommands::digest));

    private ComparisonCommands() {}

    private static void delex(Call call) {
        if (call.argc() != 2 && call.argc() != 4) {
            call.fail(Errors.arity(call.command().fullName()));
            return;
        }
        Object entry = call.peek(1);
        if (entry == null || call.argc() == 2) {
            deleteIf(call, entry != null);
            return;
        }
        Comparison comparison = Comparison.of(call.args(), 2);
        if (!Entries.isString(entry)) {
            call.fail("ERR Key should be of string type if conditions are specified");
        } else if (comparison == null) {
            call.fail("ERR Invalid condition. Use IFEQ, IFNE, IFDEQ, or IFDNE");
        } else {
            deleteIf(call, comparison.holds(call, entry, 3));
        }
    }

    private static void delifeq(Call call) {
        deleteIf(call, Comparison.IFEQ.holds(call, call.writeString(1), 2));
    }

    /** Deletes the key if the condition holds, and replies with the number deleted, unless the call has failed. */
    private static void deleteIf(Call call, boolean condition) {
        if (call.failed()) {
            return;
        }
        if (condition) {
            StringCommands.remove(call, call.settings().lazyfreeLazyUserDel);
        }
        call.out().integer(condition ? 1 : 0);
    }

    private static void digest(Call call) {
        Object entry = call.readString(1);
        if (entry != null) {
            call.out().bulk(Comparison.digest(entry));
        } else if (!call.failed()) {
            call.out().nil();
        }
    }
}
