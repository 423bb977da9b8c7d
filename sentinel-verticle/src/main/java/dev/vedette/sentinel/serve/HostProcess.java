package dev.vedette.sentinel.serve;

import dev.vedette.acl.ManagedUsers;
import dev.vedette.commands.ReplyValues;
import dev.vedette.controller.group.PeerStatus;
import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.tls.Encryption;
import io.vertx.core.Future;
import java.util.List;
import org.jspecify.annotations.Nullable;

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

    /** Returns the process's TLS setup, which follows CONFIG SET at its server. With null, the sentinel's own directives apply. */
    default @Nullable Encryption encryption() {
        return null;
    }

    /** Receives the status of a sentinel that expects this one to monitor a master, although it does not. */
    default void calledBy(String masterName, PeerStatus sender) {}

    /** Runs SENTINEL NODE. The future must complete on the sentinel's event loop. */
    default Future<Reply> run(List<String> arguments) {
        return Future.succeededFuture(ReplyValues.error("This sentinel is not part of a 'vedette node'"));
    }
}
