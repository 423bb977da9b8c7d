package dev.vedette.console;

import dev.vedette.console.settings.Addresses;
import dev.vedette.console.settings.ConsoleSettings;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The console's settings. Immutable: each {@code with} method returns a modified copy.
 *
 * @param host the address to listen on; any address other than loopback requires a login
 * @param port the TCP port, 0 to 65535; 0 picks a free port, which {@link ConsoleVerticle#port()} returns
 * @param readOnly true limits every user to viewing the nodes, on the page and in the HTTP API
 * @param nodes {@code host:port} addresses of servers and sentinels to poll over RESP, such as Redis or a Vedette
 *     outside the Hazelcast cluster
 * @param nodeUser the ACL user for all nodes, unless {@code logins} overrides it; empty for the default user
 * @param nodePassword that user's password; may be empty
 * @param allowedHosts host names, without a port, that browsers may use besides IP addresses and {@code localhost};
 *     rejecting other Host headers prevents DNS rebinding
 * @param pollMillis the polling interval, 100 to 60000. Servers in quorum mode or cluster mode are polled at least once
 *     per second
 * @param silentAfterMillis a node that has not reported for this long is shown as unreachable, 1000 to 600000
 * @param commandTimeoutMillis the timeout for a node's reply, 100 to 600000
 * @param logins the credentials for each node
 * @param sentinels {@code host:port} addresses of sentinels from which to discover masters, replicas and other
 *     sentinels
 * @param historyFile the failover history file, whose directory also holds the console's other files; empty to store
 *     nothing on disk
 * @param access the login settings
 * @param webhooks URLs to which alerts are posted
 * @param outboundCaFiles PEM files with additional CAs for the OpenID provider and webhooks
 */
public record ConsoleOptions(
        String host,
        int port,
        boolean readOnly,
        List<String> nodes,
        String nodeUser,
        String nodePassword,
        List<String> allowedHosts,
        int pollMillis,
        int silentAfterMillis,
        int commandTimeoutMillis,
        Logins logins,
        List<String> sentinels,
        String historyFile,
        AccessOptions access,
        List<String> webhooks,
        List<Path> outboundCaFiles)
        implements ConsoleSettings {

    public static final String DEFAULT_HOST = "127.0.0.1";
    public static final int DEFAULT_PORT = 8080;
    public static final boolean DEFAULT_READ_ONLY = false;
    public static final int DEFAULT_POLL_MILLIS = 1000;
    /** Nodes report once per second, so this tolerates two missed reports. */
    public static final int DEFAULT_SILENT_AFTER_MILLIS = 3500;

    public static final int DEFAULT_COMMAND_TIMEOUT_MILLIS = 10_000;

    /** Throws an {@link IllegalArgumentException} that names the invalid option. */
    public ConsoleOptions {
        nodes = List.copyOf(nodes);
        allowedHosts = List.copyOf(allowedHosts);
        check("port", port, 0, 65535);
        check("pollMillis", pollMillis, 100, 60_000);
        check("silentAfterMillis", silentAfterMillis, 1000, 600_000);
        check("commandTimeoutMillis", commandTimeoutMillis, 100, 600_000);
        nodes.forEach(ConsoleOptions::portOf);
        sentinels = List.copyOf(sentinels);
        sentinels.forEach(ConsoleOptions::portOf);
        webhooks = List.copyOf(webhooks);
        webhooks.forEach(url -> webUrl("a webhook", url));
        outboundCaFiles = List.copyOf(outboundCaFiles);
    }

    /** Creates the defaults: 127.0.0.1:8080, shell enabled, no polled nodes. */
    public ConsoleOptions() {
        this(
                DEFAULT_HOST,
                DEFAULT_PORT,
                DEFAULT_READ_ONLY,
                List.of(),
                "",
                "",
                List.of(),
                DEFAULT_POLL_MILLIS,
                DEFAULT_SILENT_AFTER_MILLIS,
                DEFAULT_COMMAND_TIMEOUT_MILLIS,
                Logins.everywhere("", ""),
                List.of(),
                "",
                AccessOptions.DEFAULT,
                List.of(),
                List.of());
    }

    /** A mutable copy of the components, used by the {@code with} methods. */
    private final class Draft {
        String host = host();
        int port = port();
        boolean readOnly = readOnly();
        List<String> nodes = nodes();
        String nodeUser = nodeUser();
        String nodePassword = nodePassword();
        List<String> allowedHosts = allowedHosts();
        int pollMillis = pollMillis();
        int silentAfterMillis = silentAfterMillis();
        int commandTimeoutMillis = commandTimeoutMillis();
        Logins logins = logins();
        List<String> sentinels = sentinels();
        String historyFile = historyFile();
        AccessOptions access = access();
        List<String> webhooks = webhooks();
        List<Path> outboundCaFiles = outboundCaFiles();
    }

    private ConsoleOptions with(Consumer<Draft> change) {
        Draft draft = new Draft();
        change.accept(draft);
        return new ConsoleOptions(
                draft.host,
                draft.port,
                draft.readOnly,
                draft.nodes,
                draft.nodeUser,
                draft.nodePassword,
                draft.allowedHosts,
                draft.pollMillis,
                draft.silentAfterMillis,
                draft.commandTimeoutMillis,
                draft.logins,
                draft.sentinels,
                draft.historyFile,
                draft.access,
                draft.webhooks,
                draft.outboundCaFiles);
    }

    public ConsoleOptions withHost(String host) {
        return with(draft -> draft.host = host);
    }

    public ConsoleOptions withPort(int port) {
        return with(draft -> draft.port = port);
    }

    public ConsoleOptions withReadOnly(boolean readOnly) {
        return with(draft -> draft.readOnly = readOnly);
    }

    public ConsoleOptions withNodes(List<String> nodes) {
        return with(draft -> draft.nodes = nodes);
    }

    /** Sets the ACL user and password for all nodes. An empty user means the default user. */
    public ConsoleOptions withNodeLogin(String nodeUser, String nodePassword) {
        return with(draft -> {
            draft.nodeUser = nodeUser;
            draft.nodePassword = nodePassword;
            draft.logins = Logins.everywhere(nodeUser, nodePassword);
        });
    }

    /** Sets separate credentials for servers, sentinels and individual nodes. */
    public ConsoleOptions withLogins(Logins logins) {
        return with(draft -> draft.logins = logins);
    }

    public ConsoleOptions withSentinels(List<String> sentinels) {
        return with(draft -> draft.sentinels = sentinels);
    }

    public ConsoleOptions withHistoryFile(String historyFile) {
        return with(draft -> draft.historyFile = historyFile);
    }

    public ConsoleOptions withAllowedHosts(List<String> allowedHosts) {
        return with(draft -> draft.allowedHosts = allowedHosts);
    }

    public ConsoleOptions withPollMillis(int pollMillis) {
        return with(draft -> draft.pollMillis = pollMillis);
    }

    public ConsoleOptions withSilentAfterMillis(int silentAfterMillis) {
        return with(draft -> draft.silentAfterMillis = silentAfterMillis);
    }

    public ConsoleOptions withCommandTimeoutMillis(int commandTimeoutMillis) {
        return with(draft -> draft.commandTimeoutMillis = commandTimeoutMillis);
    }

    public ConsoleOptions withAccess(AccessOptions access) {
        return with(draft -> draft.access = access);
    }

    public ConsoleOptions withWebhooks(List<String> webhooks) {
        return with(draft -> draft.webhooks = webhooks);
    }

    public ConsoleOptions withOutboundCaFiles(List<Path> outboundCaFiles) {
        return with(draft -> draft.outboundCaFiles = outboundCaFiles);
    }

    /** Returns false only on loopback with default access settings; every user is then an administrator. */
    @Override
    public boolean needsLogin() {
        return !isLoopback(host) || !access.equals(AccessOptions.DEFAULT);
    }

    /** Returns the users file, or null if users are kept in memory only. */
    @Override
    public @Nullable Path usersFile() {
        return access.usersFile() != null ? access.usersFile() : besideHistory(AccessOptions.DEFAULT_USERS_FILE);
    }

    /** Resolves a file name in the history file's directory; returns null if nothing is stored on disk. */
    @Override
    public @Nullable Path besideHistory(String name) {
        return historyFile.isEmpty() ? null : Path.of(historyFile).resolveSibling(name);
    }

    /** Omits the password, so that the options can be logged. */
    @Override
    public String toString() {
        return "ConsoleOptions[" + host + ":" + port + (readOnly ? ", read only" : "") + ", nodes=" + nodes
                + ", sentinels=" + sentinels + "]";
    }

    /**
     * Returns the host of a {@code host:port} address, without the brackets of an IPv6 address.
     *
     * @throws IllegalArgumentException if the address is malformed
     */
    public static String hostOf(String address) {
        return Addresses.hostOf(address);
    }

    /**
     * Returns the port of a {@code host:port} address.
     *
     * @throws IllegalArgumentException if the address is malformed
     */
    public static int portOf(String address) {
        return Addresses.portOf(address);
    }

    /** Returns whether the host is {@code localhost} or a loopback address. Performs no DNS lookup. */
    public static boolean isLoopback(String host) {
        return Addresses.isLoopback(host);
    }

    /** Parses an HTTP or HTTPS URL. The error message omits the URL, which may contain a secret. */
    static URI webUrl(String what, String text) {
        try {
            URI url = new URI(text);
            if (url.getHost() != null && url.getPort() <= 65535 && text.matches("https?://.*")) {
                return url;
            }
        } catch (URISyntaxException malformed) {
            // Reported below.
        }
        throw new IllegalArgumentException(what + " must be an http or https URL");
    }

    private static void check(String name, int value, int min, int max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(name + " must be between " + min + " and " + max + ", but is " + value);
        }
    }
}
