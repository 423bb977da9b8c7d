package dev.vedette.client;

import dev.vedette.wire.resp.Reply;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A MOVED or ASK error of cluster mode.
 *
 * @param ask true if it applies to one command only, which must follow ASKING
 * @param host empty for the host that sent the error
 */
public record Redirect(boolean ask, int slot, String host, int port) {

    private static final Pattern ERROR = Pattern.compile("(MOVED|ASK) (\\d{1,5}) (\\S*):(\\d{1,5})");

    /** Returns the redirection, or empty for any other reply. */
    public static Optional<Redirect> of(Reply reply) {
        if (!(reply instanceof Reply.Error(String error))) {
            return Optional.empty();
        }
        Matcher match = ERROR.matcher(error);
        if (!match.matches()) {
            return Optional.empty();
        }
        return Optional.of(new Redirect(
                match.group(1).equals("ASK"),
                Integer.parseInt(match.group(2)),
                match.group(3),
                Integer.parseInt(match.group(4))));
    }

    /** Returns the node to retry on, given the host that sent the error. */
    public Endpoint.Tcp target(String sender) {
        return Endpoint.of(host.isEmpty() ? sender : host, port);
    }
}
