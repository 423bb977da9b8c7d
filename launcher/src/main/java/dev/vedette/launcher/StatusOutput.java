package dev.vedette.launcher;

import dev.vedette.console.condition.Condition;
import dev.vedette.console.status.StatusReport;
import dev.vedette.tools.command.Table;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Prints the result of {@code vedette status} as text or JSON. */
final class StatusOutput {

    private StatusOutput() {}

    static void print(StatusReport report, PrintWriter out) {
        out.println("Health: " + label(report.health()));
        out.println("Accepts writes: " + word(acceptsWrites(report)));
        List<String> critical = report.criticalHosts();
        out.println("Survives the loss of a host: " + word(survives(report))
                + (critical.isEmpty()
                                || acceptsWrites(report).filter(yes -> yes).isEmpty()
                        ? ""
                        : ", it needs " + String.join(", ", critical)));
        out.println();
        Table table = new Table("ADDRESS", "ROLE", "VOTER", "STATE", "VERSION", "LAG", "DISK");
        for (StatusReport.Member member : report.members()) {
            table.add(Stream.of(
                            member.address(),
                            member.role(),
                            member.voter(),
                            member.state(),
                            member.version() + (member.commit().isEmpty() ? "" : " (" + member.commit() + ")"),
                            member.lagBytes() < 0 ? "" : member.lagBytes() + " B",
                            member.disk())
                    .map(cell -> cell.isEmpty() ? "-" : cell)
                    .toArray());
        }
        table.print(out);
        for (Condition condition : report.conditions()) {
            out.println();
            out.println((condition.severity() == Condition.Severity.INFO ? "Note: " : "Problem: ") + condition.title()
                    + ". " + condition.detail());
            if (!remedy(report, condition).isEmpty()) {
                out.println("Remedy: " + remedy(report, condition));
            }
        }
    }

    static JsonObject json(StatusReport report) {
        return new JsonObject()
                .put("health", label(report.health()))
                .put("acceptsWrites", acceptsWrites(report).orElse(null))
                .put("survivesHostLoss", survives(report).orElse(null))
                .put("criticalHosts", report.criticalHosts())
                .put(
                        "members",
                        report.members().stream().map(StatusOutput::json).toList())
                .put(
                        "problems",
                        report.conditions().stream()
                                .map(condition -> JsonObject.of(
                                        "level", condition.severity().level(),
                                        "code", condition.code(),
                                        "title", condition.title().text(),
                                        "detail", condition.detail().text(),
                                        "remedy", remedy(report, condition),
                                        "nodes", condition.nodes()))
                                .toList());
    }

    /** Returns the JSON for a deployment that could not be reached. */
    static JsonObject json(String error) {
        return JsonObject.of("health", label(StatusReport.Health.UNKNOWN), "error", error);
    }

    private static JsonObject json(StatusReport.Member member) {
        return new JsonObject()
                .put("address", member.address())
                .put("role", member.role())
                .put("voter", member.voter())
                .put("state", member.state())
                .put("version", member.version())
                .put("commit", member.commit())
                .put("lagBytes", member.lagBytes() < 0 ? null : member.lagBytes())
                .put("disk", member.disk());
    }

    private static String remedy(StatusReport report, Condition condition) {
        if (condition.advice().isEmpty()) {
            return condition.severity() == Condition.Severity.INFO ? "" : "Wait, and check again. --wait does that.";
        } else if (condition.code().equals("node-silent")
                && !report.absentNodes().isEmpty()) {
            return condition.advice()
                    + " If a host is lost for good, start a node on a new one, and then run 'vedette group remove "
                    + report.absentNodes().getFirst() + "'.";
        }
        return condition.advice().text();
    }

    private static Optional<Boolean> acceptsWrites(StatusReport report) {
        return Optional.of(report.health())
                .filter(health -> health != StatusReport.Health.UNKNOWN)
                .map(health -> health != StatusReport.Health.UNAVAILABLE);
    }

    private static Optional<Boolean> survives(StatusReport report) {
        return acceptsWrites(report)
                .map(writes -> writes && report.criticalHosts().isEmpty());
    }

    private static String word(Optional<Boolean> answer) {
        return answer.map(yes -> yes ? "yes" : "no").orElse("unknown");
    }

    private static String label(StatusReport.Health health) {
        return health.name().toLowerCase(Locale.ROOT);
    }
}
