package dev.vedette.health;

import dev.vedette.health.Condition.Severity;
import dev.vedette.health.view.FamilyGroup;
import dev.vedette.syntax.ByteText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Compares the servers of a replication group, because a failover exposes their differences to the clients. */
public final class DriftRules {

    private DriftRules() {}

    /** Compares each server's rules by user name. A user that only some servers have differs. */
    public static Optional<Condition> ofUsers(FamilyGroup group, List<Map<String, String>> servers) {
        return compare(
                Severity.WARN,
                "users-differ",
                group,
                servers,
                name -> servers.stream().map(users -> users.getOrDefault(name, "")));
    }

    /** Compares each server's directives. Those that a version lacks are ignored, and a difference may be intended. */
    public static Optional<Condition> ofSettings(FamilyGroup group, List<Map<String, String>> servers) {
        return compare(
                Severity.INFO,
                "settings-differ",
                group,
                servers,
                name -> servers.stream().flatMap(settings -> Stream.ofNullable(settings.get(name))));
    }

    private static Optional<Condition> compare(
            Severity severity,
            String code,
            FamilyGroup group,
            List<Map<String, String>> servers,
            Function<String, Stream<String>> values) {
        List<String> names = servers.stream()
                .flatMap(server -> server.keySet().stream())
                .distinct()
                .sorted()
                .filter(name -> values.apply(name).distinct().count() > 1)
                .map(ByteText::decode)
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(Condition.of(
                        severity,
                        code,
                        TextFormats.ids(group.servers()),
                        "name",
                        group.name(),
                        "names",
                        String.join(", ", names)));
    }
}
