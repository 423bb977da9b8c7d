package dev.vedette.store.sharding.migration;

import dev.vedette.commands.Args;
import dev.vedette.commands.CommandTable;
import dev.vedette.commands.KeyPositions;
import dev.vedette.store.command.Command;
import dev.vedette.wire.resp.HashSlot;
import java.util.List;
import java.util.Locale;

/** Finds the hash slot of a command in the change stream. All keys of one command are in the same slot. */
final class ChangeSlots {

    private final CommandTable<Command> commands;
    private final Args args = new Args();
    private int at;

    ChangeSlots(CommandTable<Command> commands) {
        this.commands = commands;
    }

    /** Returns the slot of the RESP array of bulk strings that starts at {@code from}, or -1 if it has no keys. */
    int slotOf(byte[] array, int from) {
        at = from;
        for (int left = header(array); left > 0; left--) {
            int length = header(array);
            args.add(array, at, length);
            at += length + 2;
        }
        Command command = commands.resolve(args);
        if (command == null) {
            // The server writes DEL and similar commands under their own names even if rename-command hides them.
            command = commands.declared(args.text(0).toLowerCase(Locale.ROOT));
        }
        List<KeyPositions.Key> keys = command == null ? null : KeyPositions.of(command, args);
        int slot = -1;
        if (keys != null && !keys.isEmpty()) {
            int arg = keys.getFirst().arg();
            slot = HashSlot.of(array, args.offset(arg), args.length(arg));
        }
        args.forget();
        return slot;
    }

    /** Reads a type byte, a number and the line end. */
    private int header(byte[] array) {
        int number = 0;
        for (at++; array[at] != '\r'; at++) {
            number = number * 10 + array[at] - '0';
        }
        at += 2;
        return number;
    }
}
