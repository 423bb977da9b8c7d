package dev.vedette.tools.transfer;

import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.transfer.check.TargetGroup;
import dev.vedette.topology.Group;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The users and directives of an archive. Another group gets those that it does not set itself. The archive's own group keeps its present ones,
 * so that a restore brings back no deleted user or retired password.
 */
record RestoredSettings(String groupId, Group.Settings settings) {

    /** Throws after it has tried all, if any has failed. */
    void applyTo(@Nullable TargetGroup target, PrintWriter out) throws ToolException {
        Map<String, String> users = new TreeMap<>(settings.users());
        users.values().removeIf(String::isEmpty);
        // The tool and the operator log in as this user, and two groups must not start to share a target by accident.
        users.remove("default");
        Map<String, String> directives = new TreeMap<>(settings.directives());
        directives.remove(Group.BACKUP_TO);
        if (target == null && !(users.isEmpty() && directives.isEmpty())) {
            out.println(
                    "Warning: the archive's users and settings were not restored, because the target is not a group of nodes.");
        }
        if (target == null || target.group().id().equals(groupId)) {
            return;
        }
        users.keySet().removeAll(target.group().settings().users().keySet());
        directives.keySet().removeAll(target.group().settings().directives().keySet());
        List<String> failures = new ArrayList<>();
        BiConsumer<String, @Nullable String> report = (subject, problem) -> {
            if (problem == null) {
                out.println("Restored the " + ByteText.decode(subject) + ".");
            } else {
                failures.add("the " + ByteText.decode(subject) + " (" + problem + ")");
            }
        };
        users.forEach((name, rules) ->
                report.accept("user " + name, target.setUser(false, name, List.of(rules.split(" ", -1)))));
        directives.forEach(
                (name, value) -> report.accept("setting " + name, target.request(List.of("SET", name, value))));
        if (!failures.isEmpty()) {
            throw ToolException.failed("the data is restored, but not " + String.join(", ", failures));
        }
    }
}
