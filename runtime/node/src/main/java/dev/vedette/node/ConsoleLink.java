package dev.vedette.node;

import dev.vedette.acl.Acl;
import dev.vedette.acl.ManagedUsers;
import dev.vedette.client.Login;
import dev.vedette.console.Logins;
import dev.vedette.console.settings.HealthSource;
import dev.vedette.console.settings.HostNode;
import dev.vedette.console.settings.NodeLogin;
import dev.vedette.controller.node.GroupFollower;
import dev.vedette.syntax.ByteText;
import java.security.MessageDigest;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Gives a node's console the current password and members. Thread-safe. */
record ConsoleLink(NodeAccess access, GroupFollower follower, boolean hasOwnLogin, Consumer<HealthSource> onHealth)
        implements HostNode {

    @Override
    public @Nullable NodeLogin login() {
        if (hasOwnLogin) {
            return null;
        }
        Login member = access.activeMemberLogin();
        String rules = defaultUser();
        return member != null
                        && Acl.DEFAULT.equals(follower.group().settings().sentinelsUser())
                        && rules != null
                        && !UserRules.needsNoPassword(rules)
                ? new Logins.Login(ManagedUsers.MEMBER, String.valueOf(member.password()))
                : new Logins.Login("", access.requirepass());
    }

    @Override
    public boolean acceptsPassword(String password) {
        if (follower.group().settings().users().values().stream()
                .anyMatch(rules -> UserRules.admitsAdministrator(rules, password))) {
            return true;
        }
        return defaultUser() == null
                && !password.isEmpty()
                && MessageDigest.isEqual(ByteText.bytes(password), ByteText.bytes(access.requirepass()));
    }

    private @Nullable String defaultUser() {
        return follower.group().settings().users().get(Acl.DEFAULT);
    }

    @Override
    public void attach(HealthSource health) {
        onHealth.accept(health);
    }

    @Override
    public boolean hasRemoved(String host) {
        String name = Peers.normalize(host);
        return follower.group().departed().values().stream()
                .anyMatch(gone -> gone.host().equals(name));
    }
}
