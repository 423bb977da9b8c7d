package dev.vedette.node;

import dev.vedette.acl.Acl;
import dev.vedette.acl.ManagedUsers;
import dev.vedette.acl.PasswordHash;
import dev.vedette.client.Login;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.syntax.ByteText;
import dev.vedette.topology.Group;
import dev.vedette.wire.tls.Encryption;
import dev.vedette.wire.tls.TlsException;
import dev.vedette.wire.tls.TlsSettings;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The port, TLS and logins with which a node reaches its group. They derive from its server's configuration. Once the group manages the
 * password, the nodes log in with one that derives from the cluster secret instead. Thread-safe.
 */
final class NodeAccess {

    private final int serverPort;
    private final @Nullable Encryption encryption;
    private final List<String> memberPasswords;
    private volatile Configured configured;
    private volatile boolean usesMemberLogin;

    private record Configured(Login login, String requirepass, String replicationUser) {}

    /**
     * Call before the server owns the configuration.
     *
     * @param memberPasswords one for each cluster secret, the current one first
     */
    NodeAccess(ServerConfig config, List<String> memberPasswords) throws TlsException {
        boolean tls = config.getBool("tls-replication");
        serverPort = config.getInt(tls ? "tls-port" : "port");
        encryption = tls ? Encryption.of(config.tls()) : null;
        config.afterChange(() -> reconfigure(config.tls()), TlsSettings.DIRECTIVES.toArray(String[]::new));
        this.memberPasswords = memberPasswords;
        configured = read(config);
        config.afterChange(() -> configured = read(config), "masteruser", "masterauth", "requirepass");
    }

    private void reconfigure(TlsSettings settings) {
        try {
            if (encryption != null && settings.outgoing()) {
                encryption.reconfigure(settings);
            }
        } catch (TlsException unusable) {
            // The server refuses the change for the same reason.
        }
    }

    /** A replication user may lack the sentinels' permissions, so the default user's password comes first. */
    private static Configured read(ServerConfig config) {
        String user = config.getStringOrNull("masteruser");
        String password = config.getStringOrNull("requirepass");
        Login login = user != null && (password != null || user.equals(ManagedUsers.MEMBER))
                ? new Login(null, password, false)
                : new Login(user, config.getStringOrNull("masterauth"), false);
        return new Configured(login, config.getString("requirepass"), Objects.requireNonNullElse(user, Acl.DEFAULT));
    }

    int serverPort() {
        return serverPort;
    }

    /** Returns the TLS setup of the sentinel and the master port, or null for plain text. The sentinel reloads its files. */
    @Nullable
    Encryption encryption() {
        return encryption;
    }

    /** Returns the login from the configuration. Its password is also the sentinel's, until the group has its own. */
    Login configuredLogin() {
        return configured.login();
    }

    String configuredUser() {
        return Objects.requireNonNullElse(configured.login().user(), Acl.DEFAULT);
    }

    /** Returns whether the configuration makes the nodes log in to each other as this user. */
    boolean dependsOn(String user) {
        return user.equals(configuredUser()) || user.equals(configured.replicationUser());
    }

    String requirepass() {
        return configured.requirepass();
    }

    List<String> memberPasswords() {
        return memberPasswords;
    }

    /** Returns public names of the cluster secrets. */
    List<String> secretIds() {
        return memberPasswords.stream()
                .map(password -> PasswordHash.of(ByteText.bytes(password)).substring(0, 8))
                .toList();
    }

    /** Returns null without a cluster secret. */
    @Nullable
    Login memberLogin() {
        return memberPasswords.isEmpty() ? null : new Login(ManagedUsers.MEMBER, memberPasswords.getFirst(), false);
    }

    /** Switches to the member login once the group manages the password. */
    void follow(Group group) {
        usesMemberLogin = group.settings().sentinelsUser() != null;
    }

    /** Returns the member login if it is in use, or else null. */
    @Nullable
    Login activeMemberLogin() {
        return usesMemberLogin ? memberLogin() : null;
    }

    Login serverLogin() {
        return Objects.requireNonNullElse(activeMemberLogin(), configured.login());
    }

    /** Returns the login for the continuous backup, and at the other group of a pair, whose passwords may differ. */
    Login readerLogin() {
        return Objects.requireNonNullElse(memberLogin(), configured.login());
    }

    /** Returns the AUTH command of {@link #serverLogin}, or an empty list. */
    List<String> serverAuth() {
        Login login = serverLogin();
        return login.password() == null
                ? List.of()
                : Stream.of("AUTH", login.user(), login.password())
                        .filter(Objects::nonNull)
                        .toList();
    }

    Login sentinelLogin() {
        return Objects.requireNonNullElse(
                activeMemberLogin(), new Login(null, configured.login().password(), false));
    }
}
