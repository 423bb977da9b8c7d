package dev.vedette.node;

import dev.vedette.acl.Acl;
import dev.vedette.acl.ManagedUsers;
import dev.vedette.store.StoreVerticle;
import dev.vedette.syntax.ByteText;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Works out the entries for a change of a user or a directive, and tries them on this node's server. */
record SettingsPlans(StoreVerticle server, NodeAccess access) {

    /** Applies rules as ACL SETUSER does. A user that the group does not have yet starts from its rules on this server. */
    GroupChanges.Plan setUser(String name, List<String> rules) {
        return changeUser(name, _ -> rules);
    }

    GroupChanges.Plan addPassword(String name, String hash) {
        return changeUser(name, current -> {
            requireUser(name, current);
            // The newest password comes last, even if the user already has it.
            return UserRules.passwords(current).contains("#" + hash)
                    ? List.of("!" + hash, "#" + hash)
                    : List.of("#" + hash);
        });
    }

    GroupChanges.Plan retirePasswords(String name) {
        return changeUser(name, current -> {
            requireUser(name, current);
            List<String> passwords = UserRules.passwords(current);
            if (passwords.isEmpty()) {
                throw new Refusal("The user '" + name + "' has no password.");
            }
            return List.of("resetpass", passwords.getLast());
        });
    }

    GroupChanges.Plan deleteUser(String name) {
        return survey -> server.withUsers(acl -> {
            if (name.equals(Acl.DEFAULT)) {
                throw new Refusal("The default user cannot be deleted. Disable it with the rule 'off'.");
            } else if (!survey.settings().users().containsKey(name)) {
                requireUser(name, acl.describe(name));
            }
            return entries(name, "", survey);
        });
    }

    private static void requireUser(String name, String rules) {
        if (rules.isEmpty()) {
            throw new Refusal("There is no user '" + name + "'.");
        }
    }

    private GroupChanges.Plan changeUser(String name, Function<String, List<String>> rulesFor) {
        return survey -> server.withUsers(acl -> {
            if (name.isEmpty() || ByteText.hasBlankOrZero(name) || name.equals(ManagedUsers.MEMBER)) {
                throw new Refusal("'" + name + "' is not a valid user name.");
            }
            String current = survey.settings().users().getOrDefault(name, acl.describe(name));
            String next;
            try {
                next = acl.preview(name, current, rulesFor.apply(current));
            } catch (IllegalArgumentException invalid) {
                throw new Refusal(String.valueOf(invalid.getMessage()));
            }
            if (name.equals(Acl.DEFAULT) && UserRules.needsNoPassword(next) && !UserRules.needsNoPassword(current)) {
                throw new Refusal(
                        "Without a password for the default user, protected mode would refuse the other nodes.");
            }
            return entries(name, next, survey);
        });
    }

    /** The group stores only hashes, so the nodes must stop using a password that it manages. */
    private Map<String, String> entries(String name, String rules, GroupChanges.Survey survey) {
        Map<String, String> entries = new HashMap<>(Map.of(GroupSettings.USER + name, rules));
        if (access.dependsOn(name) && survey.settings().sentinelsUser() == null) {
            requireCommonSecret(name, survey.reports());
            entries.put(GroupSettings.MEMBER_LOGIN, access.configuredUser());
        }
        requireAdministrator(survey.settings().with(entries));
        return entries;
    }

    private void requireCommonSecret(String name, List<PeerReport> reports) {
        String cause = "The nodes log in to each other as '" + name + "', and would switch to their cluster secret. ";
        if (access.memberPasswords().isEmpty()) {
            throw new Refusal(cause + "Restart them with --cluster-secret-file first.");
        }
        for (PeerReport report : reports) {
            PeerReport.Shared shared = report.shared();
            if (shared == null) {
                throw new Refusal(cause + report.host() + " is not a node, and would refuse that. Remove it first.");
            } else if (!shared.secretIds().equals(access.secretIds())) {
                throw new Refusal(
                        cause + report.host() + " has another --cluster-secret-file. Restart it with the same first.");
            }
        }
    }

    private static void requireAdministrator(GroupSettings next) {
        String sentinelsUser = next.sentinelsUser();
        if (sentinelsUser != null
                && next.users().containsKey(sentinelsUser)
                && next.users().entrySet().stream()
                        .noneMatch(user -> UserRules.administersGroup(user.getKey(), user.getValue(), sentinelsUser))) {
            throw new Refusal(
                    "No user could change the group afterwards. Create one with a password and '+@all' first.");
        }
    }

    /** A value that no server accepts must not reach the group, because each start applies it. */
    GroupChanges.Plan setDirective(String given, String value) {
        String name = GroupDirectives.check(given);
        return _ -> SettingsKeeper.setConfig(server, List.of(name, value))
                .recover(refused -> Future.failedFuture(
                        new Refusal(String.valueOf(refused.getMessage()).replaceFirst("^ERR ", ""))))
                .map(Map.of(GroupSettings.DIRECTIVE + name, "=" + value));
    }

    GroupChanges.Plan unsetDirective(String given) {
        String name = GroupDirectives.check(given);
        return _ -> Future.succeededFuture(Map.of(GroupSettings.DIRECTIVE + name, ""));
    }
}
