package dev.vedette.store.type.sortedset;

import dev.vedette.store.command.Call;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Doubles;

/** Propagates a stored sorted set by content, for commands that a replica may lack or compute differently. */
final class ResultPropagation {

    private static final byte[] DEL = ByteText.bytes("DEL");
    private static final byte[] ZADD = ByteText.bytes("ZADD");
    private static final int MEMBERS_PER_COMMAND = 512;

    private ResultPropagation() {}

    /** Propagates DEL and ZADD in place of a command that has stored the result at the key argument. */
    static void propagate(Call call, int keyArg, SortedSetValue result) {
        if (call.changes() == 0) {
            return;
        }
        call.propagation().command(DEL, call.bytes(keyArg));
        if (result.size() == 0) {
            return;
        }
        MemberCursor members = result.ranked(0, false);
        for (long left = result.size(); left > 0; left -= MEMBERS_PER_COMMAND) {
            int batch = (int) Math.min(left, MEMBERS_PER_COMMAND);
            call.propagation().begin(2 + 2 * batch, ZADD, keyArg);
            for (int i = 0; i < batch && members.next(); i++) {
                call.propagation().arg(ByteText.bytes(Doubles.text(members.score())));
                call.propagation().arg(members.toArray());
            }
        }
    }
}
