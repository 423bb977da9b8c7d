package dev.vedette.console;

import dev.vedette.console.settings.NodeLogin;
import dev.vedette.console.settings.NodeLogins;
import dev.vedette.file.ConfigurationFile;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.ConfigLines;
import dev.vedette.syntax.SecretFile;
import dev.vedette.syntax.Words;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The credentials that the console uses for its connections to nodes.
 *
 * @param servers the default for servers
 * @param sentinels the default for sentinels
 * @param nodes overrides for individual nodes, by {@code host:port}
 */
public record Logins(Login servers, Login sentinels, Map<String, Login> nodes) implements NodeLogins {

    /** No credentials for any node. */
    public static final Logins NONE = new Logins(Login.NONE, Login.NONE, Map.of());

    public Logins {
        nodes = Map.copyOf(nodes);
    }

    /**
     * An ACL user and password, each with one byte per char ({@link ByteText}).
     *
     * @param user empty for the default user
     * @param password empty to skip authentication
     */
    public record Login(String user, String password) implements NodeLogin {
        static final Login NONE = new Login("", "");

        /** Omits the password, so that the options can be logged. */
        @Override
        public String toString() {
            return "Login[" + user + "]";
        }
    }

    /** Uses the same credentials for every node. */
    public static Logins everywhere(String user, String password) {
        Login login = new Login(ByteText.encode(user), ByteText.encode(password));
        return new Logins(login, login, Map.of());
    }

    /**
     * Reads a file whose lines are {@code TARGET [USER] PASSWORD}, where TARGET is {@code servers}, {@code sentinels}
     * or an address. Quoting, comments and blank lines work as in redis.conf.
     *
     * @throws IOException if the file is unreadable or invalid; the message names the file and line, but never a
     *     password
     */
    public static Logins read(Path file) throws IOException {
        Map<String, Login> read = new HashMap<>();
        List<ConfigLines.Line> lines;
        try {
            lines = ConfigLines.of(SecretFile.bytes(file), 1);
        } catch (IOException e) {
            throw new IOException("cannot use the logins in " + file + ": " + ConfigurationFile.reason(e), e);
        }
        for (ConfigLines.Line line : lines) {
            if (!line.isDirective()) {
                continue;
            }
            List<String> words = Words.split(line.text());
            if (words == null || words.size() < 2 || words.size() > 3 || !isTarget(words.getFirst())) {
                throw new IOException(file + ", line " + line.number()
                        + ": expected servers, sentinels or host:port, then [user] password");
            }
            String user = words.size() == 3 ? words.get(1) : "";
            read.put(words.getFirst(), new Login(user, words.getLast()));
        }
        Login servers = read.getOrDefault("servers", Login.NONE);
        Login sentinels = read.getOrDefault("sentinels", Login.NONE);
        read.keySet().removeAll(List.of("servers", "sentinels"));
        return new Logins(servers, sentinels, read);
    }

    private static boolean isTarget(String word) {
        if (word.equals("servers") || word.equals("sentinels")) {
            return true;
        }
        try {
            return ConsoleOptions.portOf(word) > 0;
        } catch (IllegalArgumentException notAnAddress) {
            return false;
        }
    }

    /** Returns the credentials to try, in order, for a node that may be a server or a sentinel. */
    @Override
    public List<Login> at(String address) {
        Login own = nodes.get(address);
        return own != null
                ? List.of(own)
                : Stream.of(servers, sentinels).distinct().toList();
    }
}
