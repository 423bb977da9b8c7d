package dev.vedette.launcher;

import dev.vedette.console.status.StatusReport;
import dev.vedette.health.Assessment;
import dev.vedette.health.Condition;
import dev.vedette.health.ShardHealth;
import dev.vedette.tools.command.Table;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Prints the result of {@code vedette status} as text or JSON. */
final class StatusOutput {

    private StatusOutput() {}

    static void print(StatusReport report, PrintWriter out) {
        Assessment assessment = report.assessment();
        out.println("Health: " + assessment.health().label());
        out.println("Accepts writes: "
                + (assessment.isStandby() ? "no, it is a standby" : word(assessment.acceptsWrites())));
        List<String> critical = assessment.criticalHosts();
        out.println("Survives the loss of a host: " + word(assessment.survivesHostLoss())
                + (critical.isEmpty() || !assessment.acceptsWrites().orElse(false)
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
        for (Condition condition : assessment.conditions()) {
            out.println();
            out.println((condition.severity() == Condition.Severity.INFO ? "Note: " : "Problem: ") + condition.title()
                    + ". " + condition.detail());
            if (!remedy(condition).isEmpty()) {
                out.println("Remedy: " + remedy(condition));
            }
        }
    }

    static JsonObject json(StatusReport report) {
        Assessment assessment = report.assessment();
        return new JsonObject()
                .put("health", assessment.health().label())
                .put(
                        "acceptsWrites",
                        assessment.isStandby()
                                ? Boolean.FALSE
                                : assessment.acceptsWrites().orElse(null))
                .put("survivesHostLoss", assessment.survivesHostLoss().orElse(null))
                .put("criticalHosts", assessment.criticalHosts())
                .put(
                        "shards",
                        assessment.shards().stream().map(StatusOutput::json).toList())
                .put(
                        "members",
                        report.members().stream().map(StatusOutput::json).toList())
                .put(
                        "problems",
                        assessment.conditions().stream()
                                .map(condition -> JsonObject.of(
                                        "level", condition.severity().level(),
                                        "code", condition.code(),
                                        "title", condition.title().text(),
                                        "detail", condition.detail().text(),
                                        "remedy", remedy(condition),
                                        "nodes", condition.nodes()))
                                .toList());
    }

    /** Returns the JSON for a deployment that could not be reached. */
    static JsonObject json(String error) {
        return JsonObject.of("health", Assessment.Health.UNKNOWN.label(), "error", error);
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

    private static JsonObject json(ShardHealth shard) {
        return JsonObject.of(
                "name",
                shard.group().name(),
                "master",
                shard.group().master(),
                "writes",
                shard.writes().label(),
                "criticalHosts",
                shard.criticalHosts());
    }

    private static String remedy(Condition condition) {
        return condition.advice().isEmpty() && condition.severity() != Condition.Severity.INFO
                ? "Wait, and check again. --wait does that."
                : condition.advice().text();
    }

    private static String word(Optional<Boolean> answer) {
        return answer.map(yes -> yes ? "yes" : "no").orElse("unknown");
    }
}
