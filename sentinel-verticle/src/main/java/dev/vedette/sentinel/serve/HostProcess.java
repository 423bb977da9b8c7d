package dev.vedette.sentinel.serve;

import dev.vedette.acl.ManagedUsers;
import dev.vedette.commands.ReplyValues;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import java.util.List;

/** The rest of a process that runs more than a sentinel. Called on the sentinel's event loop. */
public interface HostProcess {

    HostProcess NONE = new HostProcess() {};

    /** Returns further lines for {@code INFO sentinel}. */
    default String info() {
        return "";
    }

    /** Returns the users that apply before the first client connects. */
    default ManagedUsers users() {
        return ManagedUsers.NONE;
    }

    /** Runs SENTINEL NODE. The future must complete on the sentinel's event loop. */
    default Future<Reply> run(List<String> arguments) {
        return Future.succeededFuture(ReplyValues.error("This sentinel is not part of a 'vedette node'"));
    }
}
