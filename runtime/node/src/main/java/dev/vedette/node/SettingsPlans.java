package dev.vedette.node;

import dev.vedette.acl.Acl;
import dev.vedette.acl.ManagedUsers;
import dev.vedette.controller.group.GroupMap;
import dev.vedette.controller.group.MemberStatus;
import dev.vedette.controller.group.PeerStatus;
import dev.vedette.controller.node.GroupChanges.Plan;
import dev.vedette.controller.node.GroupChanges.Proposal;
import dev.vedette.controller.node.Refusal;
import dev.vedette.info.InfoFields;
import dev.vedette.node.backup.BackupSettings;
import dev.vedette.store.StoreVerticle;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import dev.vedette.topology.FeatureLevel;
import dev.vedette.topology.Group;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Sharding;
import dev.vedette.topology.WriteQuorum;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Works out the edit for a change of a user or a directive. This node's server checks it, but nothing is applied. */
record SettingsPlans(
        StoreVerticle server,
        NodeParts parts,
        NodeAccess access,
        @Nullable ShardedCommands sharded) {
    /** Applies rules as ACL SETUSER does. A user that the group does not have yet starts from its rules on this server. */
    Plan setUser(String name, List<String> rules) {
        return changeUser(name, _ -> rules);
    }

    Plan addPassword(String name, String hash) {
        return changeUser(name, current -> {
            requireUser(name, current);
            // The newest password comes last, even if the user already has it.
            return UserRules.passwords(current).contains("#" + hash)
                    ? List.of("!" + hash, "#" + hash)
                    : List.of("#" + hash);
        });
    }

    Plan retirePasswords(String name) {
        return changeUser(name, current -> {
            requireUser(name, current);
            List<String> passwords = UserRules.passwords(current);
            if (passwords.isEmpty()) {
                throw new Refusal("The user '" + name + "' has no password.");
            }
            return List.of("resetpass", passwords.getLast());
        });
    }

    Plan deleteUser(String name) {
        return image -> parts.onLoop(server.withUsers(acl -> {
            if (name.equals(Acl.DEFAULT)) {
                throw new Refusal("The default user cannot be deleted. Disable it with the rule 'off'.");
            } else if (!image.group().settings().users().containsKey(name)) {
                requireUser(name, acl.describe(name));
            }
            return editUser(image, name, acl.describe(name), "");
        }));
    }

    private static void requireUser(String name, String rules) {
        if (rules.isEmpty()) {
            throw new Refusal("There is no user '" + name + "'.");
        }
    }

    private Plan changeUser(String name, Function<String, List<String>> rulesFor) {
        return image -> parts.onLoop(server.withUsers(acl -> {
            if (name.isEmpty() || ByteText.hasBlankOrZero(name) || name.equals(ManagedUsers.MEMBER)) {
                throw new Refusal("'" + name + "' is not a valid user name.");
            }
            String current = image.group().settings().users().getOrDefault(name, acl.describe(name));
            try {
                return editUser(image, name, current, acl.preview(name, current, rulesFor.apply(current)));
            } catch (IllegalArgumentException invalid) {
                throw new Refusal(String.valueOf(invalid.getMessage()));
            }
        }));
    }

    /** @param local the user's rules on this server, which apply unless the group has the user */
    private Proposal editUser(GroupMap.Image image, String name, String local, String rules) {
        Group.Settings settings = image.group().settings();
        if (image.group().site().standby()) {
            throw new Refusal("A standby takes its users from the active group. Change them there.");
        }
        String before = settings.users().getOrDefault(name, local);
        if (name.equals(Acl.DEFAULT) && UserRules.needsNoPassword(rules) && !UserRules.needsNoPassword(before)) {
            throw new Refusal("Without a password for the default user, protected mode would refuse the other nodes.");
        }
        Group.Edit edit =
                new Group.Edit(image.group().revision() + 1, System.currentTimeMillis(), true, name, before, rules);
        String sentinelsUser = settings.sentinelsUser();
        // The group stores only hashes, so the nodes must stop using a password that it manages.
        if (access.dependsOn(name) && sentinelsUser == null) {
            requireCommonSecret(name, image.statuses());
            sentinelsUser = access.configuredUser();
        }
        requireAdministrator(settings.with(edit).users(), sentinelsUser);
        return rules.equals(settings.users().get(name))
                ? new Proposal(null, "The group already has these rules.")
                : new Proposal(
                        new MapChange.EditSettings(edit, sentinelsUser),
                        "Would " + describe(edit) + (rules.isEmpty() ? "." : ": " + rules));
    }

    private void requireCommonSecret(String name, List<PeerStatus> statuses) {
        String cause = "The nodes log in to each other as '" + name + "', and would switch to their cluster secret. ";
        if (access.memberPasswords().isEmpty()) {
            throw new Refusal(cause + "Restart them with --cluster-secret-file first.");
        }
        for (PeerStatus status : statuses) {
            MemberStatus node = status.member();
            if (node == null && status.featureLevel() >= FeatureLevel.GROUP) {
                throw new Refusal(cause + status.address() + " is not a node, and would refuse that. Remove it first.");
            } else if (node != null && !node.secretIds().equals(access.secretIds())) {
                throw new Refusal(cause + node.member().host()
                        + " has another --cluster-secret-file. Restart it with the same first.");
            }
        }
    }

    private static void requireAdministrator(Map<String, String> users, @Nullable String sentinelsUser) {
        if (sentinelsUser != null
                && users.containsKey(sentinelsUser)
                && users.entrySet().stream()
                        .noneMatch(user -> UserRules.administersGroup(user.getKey(), user.getValue(), sentinelsUser))) {
            throw new Refusal(
                    "No user could change the group afterwards. Create one with a password and '+@all' first.");
        }
    }

    /** @param value null to unset it */
    Plan setDirective(String given, @Nullable String value) {
        if (given.equalsIgnoreCase(Sharding.SHARDS)) {
            return setShards(value);
        }
        if (BackupSettings.has(ByteText.lower(given))) {
            return setBackup(ByteText.lower(given), value);
        }
        String name = GroupDirectives.check(given);
        if (sharded != null && name.equals(Group.WRITE_QUORUM)) {
            throw new Refusal("The write quorum of a sharded group is always 'majority'.");
        }
        double share = sharded == null ? 1 : sharded.servers().memoryShareOf(server);
        return image -> parts.onLoop(server.withConfig((config, _) -> config.group()
                        .preview(parts.directives(image.group(), image.group().settings())))
                .compose(current -> server.info()
                        .map(info -> editDirective(image, name, value, current, InfoFields.parse(info), share)))
                .recover(failure -> Future.failedFuture(
                        failure instanceof IllegalArgumentException
                                ? new Refusal(failure.getMessage() + ".")
                                : failure)));
    }

    private Plan setBackup(String name, @Nullable String value) {
        return image -> parts.blocking(() -> {
            Group group = image.group();
            if (value != null) {
                BackupSettings.check(name, value, group.id());
            }
            Group.Edit edit = new Group.Edit(
                    group.revision() + 1, System.currentTimeMillis(), false, name, valueOf(image, name), value);
            return Objects.equals(edit.before(), value)
                    ? new Proposal(null, "The group already has that value.")
                    : new Proposal(new MapChange.EditSettings(edit, null), "Would " + describe(edit) + ".");
        });
    }

    private Plan setShards(@Nullable String count) {
        if (sharded == null) {
            throw new Refusal(
                    "This group is not sharded. Found another with 'vedette node --shards', and move the data with 'vedette import'.");
        } else if (count == null) {
            throw new Refusal("A sharded group always has a number of shards. Use 'vedette group set shards'.");
        }
        Plan plan = sharded.voter().changes.setShards(count, System.currentTimeMillis());
        return image -> image.group().site().standby()
                ? Future.failedFuture(
                        new Refusal(
                                "A standby keeps its number of shards. Change it while the group is active, or found another standby."))
                : plan.of(image);
    }

    /** @param current a copy of the server's configuration */
    private Proposal editDirective(
            GroupMap.Image image,
            String name,
            @Nullable String value,
            ServerConfig current,
            InfoFields info,
            double memoryShare) {
        Group group = image.group();
        boolean quorum = name.equals(Group.WRITE_QUORUM);
        String after = quorum
                ? WriteQuorum.parse(value != null ? value : group.durability().getOrDefault(name, "majority"))
                        .toString()
                : value;
        Group.Edit edit = new Group.Edit(
                group.revision() + 1, System.currentTimeMillis(), false, name, valueOf(image, name), after);
        Map<String, String> directives =
                parts.directives(group, group.settings().with(edit));
        if (quorum) {
            directives.put(name, after);
        }
        ServerConfig next = current.group().preview(directives);
        if (value != null || quorum) {
            GroupDirectives.checkValue(name, next, info, group);
        }
        String effect = "Would change " + name + " from " + Quoting.word(String.valueOf(current.show(name))) + " to "
                + Quoting.word(String.valueOf(next.show(name))) + "."
                + GroupDirectives.checkMemory(name, next, info, memoryShare);
        if (!Durability.guarantee(next).equals(Durability.guarantee(current))) {
            effect += " " + Durability.guarantee(next);
        }
        return Objects.equals(edit.before(), after)
                ? new Proposal(null, "The group already has that value.")
                : new Proposal(new MapChange.EditSettings(edit, null), effect);
    }

    private static @Nullable String valueOf(GroupMap.Image image, String directive) {
        Sharding sharding = image.group().sharding();
        if (sharding != null && directive.equals(Sharding.SHARDS)) {
            return Integer.toString(sharding.shards());
        }
        return directive.equals(Group.WRITE_QUORUM)
                ? Objects.toString(image.view().writeQuorum(), null)
                : image.group().settings().directives().get(directive);
    }

    /** Restores the value that an edit has replaced, with the checks of any other change. */
    Plan undo(String revision) {
        return image -> {
            Group.Edit edit = image.group().history().stream()
                    .filter(each -> Long.toString(each.revision()).equals(revision))
                    .findAny()
                    .orElseThrow(() -> new Refusal("'vedette group history' has no change " + revision + "."));
            String now =
                    edit.ofUser() ? image.group().settings().users().get(edit.name()) : valueOf(image, edit.name());
            if (!Objects.equals(now, edit.after()) && !Objects.equals(now, edit.before())) {
                throw new Refusal(edit.name() + " has changed again since. Undo the later change first.");
            }
            return edit.ofUser()
                    ? Future.succeededFuture(editUser(image, edit.name(), "", Objects.requireNonNull(edit.before())))
                    : setDirective(edit.name(), edit.before()).of(image);
        };
    }

    /** Returns an edit as the command that has made it, without any password hash. */
    static String describe(Group.Edit edit) {
        String after = edit.after();
        if (edit.ofUser()) {
            return ("".equals(after) ? "delete-user " : "set-user ") + edit.name();
        }
        String before = edit.before();
        return (after == null ? "unset " + edit.name() : "set " + edit.name() + " " + Quoting.word(after))
                + (before == null ? "" : " (was " + Quoting.word(before) + ")");
    }
}
