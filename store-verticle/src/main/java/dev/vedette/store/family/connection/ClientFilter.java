package dev.vedette.store.family.connection;

import dev.vedette.store.command.Call;
import dev.vedette.store.command.Errors;
import dev.vedette.store.family.acl.Users;
import dev.vedette.store.session.Account;
import dev.vedette.store.session.Args;
import dev.vedette.store.session.Session;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The filters of CLIENT KILL and CLIENT LIST. A client must match all of them. */
final class ClientFilter {

    /** The values of the TYPE filter. */
    enum Type {
        NORMAL,
        MASTER,
        REPLICA,
        PUBSUB;

        static Type of(Session session) {
            return switch (session.kind) {
                case MASTER -> MASTER;
                case REPLICA -> REPLICA;
                case NORMAL -> session.isSubscribed() ? PUBSUB : NORMAL;
            };
        }
    }

    @Nullable
    String remoteAddress;

    private @Nullable String localAddress;
    private @Nullable Type type;
    private @Nullable Account user;
    private long id;
    private boolean skipMe = true;

    /** Parses a client type. Replies with an error and returns null if it is unknown. */
    static @Nullable Type type(Call call, int arg) {
        String word = call.args().text(arg).toLowerCase(Locale.ROOT);
        return switch (word) {
            case "normal" -> Type.NORMAL;
            case "master" -> Type.MASTER;
            case "replica", "slave" -> Type.REPLICA;
            case "pubsub" -> Type.PUBSUB;
            default -> {
                call.fail("ERR Unknown client type '" + call.args().text(arg) + "'");
                yield null;
            }
        };
    }

    /** Parses filter-value pairs starting at argument {@code from}. Replies with an error if one is invalid. */
    static ClientFilter read(Call call, Users users, int from) {
        ClientFilter filter = new ClientFilter();
        for (int i = from; i < call.argc() && !call.failed(); i += 2) {
            if (i + 1 == call.argc()) {
                call.fail(Errors.SYNTAX);
            } else {
                filter.add(call, users, i);
            }
        }
        return filter;
    }

    /** Returns the filter for the legacy form {@code CLIENT KILL addr}, which may match the caller itself. */
    static ClientFilter ofAddress(String address) {
        ClientFilter filter = new ClientFilter();
        filter.remoteAddress = address;
        filter.skipMe = false;
        return filter;
    }

    private void add(Call call, Users users, int i) {
        Args args = call.args();
        if (args.is(i, "id")) {
            id = call.integerArg(i + 1, 1, Long.MAX_VALUE, "ERR client-id should be greater than 0");
        } else if (args.is(i, "type")) {
            type = type(call, i + 1);
        } else if (args.is(i, "addr")) {
            remoteAddress = args.text(i + 1);
        } else if (args.is(i, "laddr")) {
            localAddress = args.text(i + 1);
        } else if (args.is(i, "user")) {
            user = users.account(args.bytes(i + 1));
            if (user == null) {
                call.fail("ERR No such user '" + args.text(i + 1) + "'");
            }
        } else if (args.is(i, "skipme") && (args.is(i + 1, "yes") || args.is(i + 1, "no"))) {
            skipMe = args.is(i + 1, "yes");
        } else {
            call.fail(Errors.SYNTAX);
        }
    }

    /** Returns true if the session matches. The calling session is needed for SKIPME. */
    boolean matches(Session session, Session caller) {
        return (remoteAddress == null
                        || remoteAddress.equals(session.connection().remoteAddress()))
                && (localAddress == null
                        || localAddress.equals(session.connection().localAddress()))
                && (type == null || type == Type.of(session))
                && (id == 0 || id == session.id())
                && (user == null || user == session.account)
                && !(skipMe && session == caller);
    }
}
