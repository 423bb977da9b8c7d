package dev.vedette.acl;

import static dev.vedette.commands.CommandFlag.ALLOW_BUSY;
import static dev.vedette.commands.CommandFlag.FAST;
import static dev.vedette.commands.CommandFlag.LOADING;
import static dev.vedette.commands.CommandFlag.NOSCRIPT;
import static dev.vedette.commands.CommandFlag.NO_AUTH;
import static dev.vedette.commands.CommandFlag.SENTINEL;
import static dev.vedette.commands.CommandFlag.STALE;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.commands.ReplyValues;
import dev.vedette.commands.SharedCommand;
import dev.vedette.syntax.ByteText;
import dev.vedette.wire.resp.Reply;
import org.jspecify.annotations.Nullable;

/** AUTH, and the arguments of HELLO. Each server builds its own reply to HELLO. */
public final class Login {

    public static final String WRONG_PASSWORD = "WRONGPASS invalid username-password pair or user is disabled.";

    /**
     * The outcome of HELLO's arguments. The caller applies the protocol and the name only if there is no error.
     *
     * @param error the error reply with its code, as a byte string, or null
     * @param protocol 2 or 3, or 0 to keep the current protocol
     * @param clientName the valid argument of SETNAME, or null
     */
    public record Hello(
            @Nullable String error, int protocol, @Nullable String clientName) {}

    private final Acl acl;

    public Login(Acl acl) {
        this.acl = acl;
    }

    /** Returns the declaration of AUTH. */
    public SharedCommand<AclClient> auth() {
        return new SharedCommand<AclClient>("auth", "Authenticates the client.", this::runAuth)
                .complexity("O(N) for N passwords of the user.")
                .group("connection")
                .arity(-2)
                .flags(NOSCRIPT, LOADING, STALE, FAST, NO_AUTH, SENTINEL, ALLOW_BUSY)
                .acl(AclCategory.CONNECTION)
                .secrets((args, argument) -> argument == 1 || argument == 2);
    }

    private Reply runAuth(AclClient client, Args args) {
        if (args.count() > 3) {
            return new Reply.Error(Errors.SYNTAX);
        }
        boolean passwordOnly = args.count() == 2;
        if (passwordOnly && acl.defaultUser().isOpen()) {
            return ReplyValues.error(
                    "AUTH <password> called without any password configured for the default user. Are you"
                            + " sure your configuration is correct?");
        }
        String name = passwordOnly ? Acl.DEFAULT : args.latin(1);
        return acl.login(client, args.latin(0), name, args.bytes(args.count() - 1))
                ? ReplyValues.OK
                : new Reply.Error(WRONG_PASSWORD);
    }

    /** Validates all arguments of HELLO, then authenticates the client with the last AUTH option, if any. */
    public Hello hello(AclClient client, Args args) {
        if (args.count() > 1 && !args.isInteger(1)) {
            return refused("ERR Protocol version is not an integer or out of range");
        }
        if (args.count() > 1 && args.integer(1) != 2 && args.integer(1) != 3) {
            return refused("NOPROTO unsupported protocol version");
        }
        int auth = 0;
        String name = null;
        for (int i = 2; i < args.count(); i += 2) {
            if (args.is(i, "auth") && i + 2 < args.count()) {
                auth = i++;
            } else if (args.is(i, "setname") && i + 1 < args.count()) {
                name = args.latin(i + 1);
                if (!ByteText.isPrintable(name)) {
                    return refused(Errors.CLIENT_NAME);
                }
            } else {
                return refused("ERR Syntax error in HELLO option '" + args.latin(i) + "'");
            }
        }
        if (auth != 0 && !acl.login(client, args.latin(0), args.latin(auth + 1), args.bytes(auth + 2))) {
            return refused(WRONG_PASSWORD);
        }
        if (!client.isAuthenticated()) {
            return refused("NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO AUTH"
                    + " <user> <pass> option can be used to authenticate the client and select the RESP protocol"
                    + " version at the same time");
        }
        return new Hello(null, args.count() > 1 ? (int) args.integer(1) : 0, name);
    }

    private static Hello refused(String error) {
        return new Hello(error, 0, null);
    }
}
