package dev.vedette.store.family.sharding;

import dev.vedette.commands.Errors;
import dev.vedette.keyspace.Database;
import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.NotifyClass;
import dev.vedette.store.command.Call;
import dev.vedette.store.state.client.HeldSlots;
import dev.vedette.syntax.ByteText;
import java.util.ArrayList;
import java.util.List;

/** CLUSTER FLUSHSLOT. It is propagated as one DEL for each key, so older replicas and a running migration follow it. */
record SlotFlush(HeldSlots heldSlots) {

    private static final byte[] DEL = ByteText.bytes("DEL");
    private static final int SCAN_STEP = 1000;

    void run(Call call) {
        if (call.argc() > 4
                || (call.argc() == 4
                        && !call.args().is(3, "sync")
                        && !call.args().is(3, "async"))) {
            call.fail(Errors.SYNTAX);
            return;
        }
        int slot = SlotCommands.slotArg(call, 2);
        if (call.failed()) {
            return;
        }
        Database database = call.db();
        if (database.isHidden(slot) || heldSlots.contains(slot)) {
            call.fail("TRYAGAIN The slot is being imported or handed over");
            return;
        }
        call.propagation().suppress();
        long cursor = 0;
        do {
            List<byte[]> keys = new ArrayList<>();
            cursor = database.scanSlot(slot, cursor, SCAN_STEP, entry -> keys.add(Entries.key(entry)));
            for (byte[] key : keys) {
                if (database.removeLive(key, 0, key.length)) {
                    call.modified(database.number(), key, NotifyClass.GENERIC, "del");
                    call.propagation().command(DEL, key);
                }
            }
        } while (cursor != 0);
        call.out().ok();
    }
}
