package dev.vedette.sentinel.observe;

import dev.vedette.sentinel.decide.LinkId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Supplies the credentials and the renamed command names for each link. */
public interface Credentials {

    /**
     * The arguments of AUTH.
     *
     * @param user empty for the default user
     * @param password the plaintext password
     */
    record LogIn(Optional<String> user, String password) {}

    /** Returns the link's credentials, or empty if it needs no authentication. */
    Optional<LogIn> of(LinkId link);

    /** Returns the command's name on this instance, after {@code sentinel rename-command}. */
    String name(LinkId link, String command);

    /** Returns this sentinel's run ID. */
    String myId();

    /** Returns the commands that start a connection: AUTH if needed, and CLIENT SETNAME with this suffix. */
    default List<List<String>> handshake(LinkId link, String purpose) {
        List<List<String>> commands = new ArrayList<>();
        of(link).ifPresent(logIn -> {
            List<String> auth = new ArrayList<>(List.of(name(link, "AUTH")));
            logIn.user().ifPresent(auth::add);
            auth.add(logIn.password());
            commands.add(auth);
        });
        String shortId = myId().substring(0, Math.min(8, myId().length()));
        commands.add(List.of(name(link, "CLIENT"), "SETNAME", "sentinel-" + shortId + "-" + purpose));
        return commands;
    }
}
