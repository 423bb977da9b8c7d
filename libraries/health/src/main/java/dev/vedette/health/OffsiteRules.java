package dev.vedette.health;

import dev.vedette.health.Condition.Severity;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.NodeView;
import dev.vedette.info.InfoFields;
import dev.vedette.messages.Message;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The continuous backup and the standby of a group of nodes, as its masters report them. The shard that is furthest behind decides. */
final class OffsiteRules {
    /** Several times the usual delay, so that a failover causes no warning. */
    private static final long BEHIND_SECONDS = 30;

    private OffsiteRules() {}

    static List<Condition> of(DeploymentView view) {
        List<NodeView> masters = view.nodes().stream()
                .filter(node -> node.role().equals("master") && node.isReporting())
                .toList();
        return Stream.of(
                        backup(masters).stream(),
                        standby(masters).stream(),
                        view.nodes().stream().flatMap(OffsiteRules::savedData))
                .flatMap(conditions -> conditions)
                .toList();
    }

    private static Stream<Condition> savedData(NodeView server) {
        return Stream.of(server.info().text("replaced_data_file"))
                .filter(file -> file.contains("replaced-term-"))
                .map(file -> Condition.of(
                        Severity.INFO, "standby-saved", List.of(server.id()), "server", server.id(), "file", file));
    }

    private static Optional<Condition> backup(List<NodeView> masters) {
        return masters.stream()
                .filter(master -> !master.info().text("backup_age_seconds").isEmpty())
                .max(Comparator.comparingLong(master -> master.info().number("backup_age_seconds", 0)))
                .map(master -> {
                    InfoFields info = master.info();
                    long second = info.number("backup_restorable_time", 0);
                    Message reach = second == 0
                            ? Message.of("backup.none")
                            : Message.of(
                                    "backup.reach",
                                    "time",
                                    Instant.ofEpochSecond(second).toString());
                    boolean old = info.number("backup_age_seconds", 0) > BEHIND_SECONDS;
                    return Condition.of(
                            old ? Severity.WARN : Severity.INFO,
                            old ? "backup-old" : "backup",
                            List.of(master.id()),
                            "reach",
                            reach,
                            "error",
                            TextFormats.lastError(info.text("backup_problem")));
                });
    }

    private static Optional<Condition> standby(List<NodeView> masters) {
        return masters.stream()
                .filter(master -> !master.info().text("standby_lag_seconds").isEmpty())
                .max(Comparator.comparing(OffsiteRules::isBehind).thenComparingLong(OffsiteRules::lagSeconds))
                .map(master -> {
                    long seconds = lagSeconds(master);
                    Message lag =
                            seconds < 0 ? Message.of("standby.unknown") : Message.of("standby.lag", "seconds", seconds);
                    String code = isBehind(master) ? "standby-behind" : isStandby(master) ? "is-standby" : "standby";
                    return Condition.of(
                            isBehind(master) ? Severity.WARN : Severity.INFO,
                            code,
                            List.of(master.id()),
                            "lag",
                            lag,
                            "error",
                            TextFormats.lastError(master.info().text("standby_problem")));
                });
    }

    static boolean isStandby(NodeView server) {
        return server.info().text("site_role").equals("standby");
    }

    private static long lagSeconds(NodeView master) {
        return master.info().number("standby_lag_seconds", -1);
    }

    private static boolean isBehind(NodeView master) {
        return lagSeconds(master) < 0
                || lagSeconds(master) > BEHIND_SECONDS
                || !master.info().text("standby_problem").isEmpty();
    }
}
