package dev.vedette.sentinel.observe;

import dev.vedette.wire.resp.Reply;
import java.util.List;

/** Whether a server has save points, which INFO does not show. Belongs to one connection, and so to one run of the server. */
final class SavePoints {

    private boolean absent;
    private boolean queried;
    private boolean pending;
    private boolean denied;

    /** Returns false while it is unknown. */
    boolean areAbsent() {
        return absent;
    }

    /** Returns true if the caller must send {@code CONFIG GET save} now. A denied query is not repeated. */
    boolean beginQuery(boolean periodic) {
        boolean due = !denied && !pending && (periodic || !queried);
        queried = true;
        pending |= due;
        return due;
    }

    /** Records the reply, and returns true if {@link #areAbsent} has changed. */
    boolean update(Reply reply) {
        boolean before = absent;
        pending = false;
        List<Reply> pair = reply.elements();
        absent = pair.size() == 2 && "".equals(pair.getLast().text());
        denied = reply instanceof Reply.Error(String error) && (error.startsWith("NOPERM") || error.startsWith("ERR"));
        return absent != before;
    }
}
