package dev.vedette.health;

import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.FamilyGroup;
import dev.vedette.messages.Message;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A problem or notice about the deployment.
 *
 * @param code a stable identifier of the rule, such as {@code master-silent}
 * @param title a few words
 * @param detail the cause
 * @param advice the remedy; empty if the operator can only wait
 * @param nodes IDs of the affected nodes
 */
public record Condition(
        Severity severity, String code, Message title, Message detail, Message advice, List<String> nodes) {
    public Condition {
        nodes = List.copyOf(nodes);
    }

    /**
     * Creates a condition from the messages {@code CODE.title}, {@code CODE.detail} and {@code CODE.advice}. Besides the given parameters,
     * they may use {@code nodes} and {@code count}.
     */
    static Condition of(Severity severity, String code, List<String> nodes, Object... parameters) {
        return worded(severity, code, code, nodes, parameters);
    }

    /** Like {@link #of}, for a rule that has several wordings. */
    static Condition worded(Severity severity, String code, String wording, List<String> nodes, Object... parameters) {
        Object[] all = Stream.concat(
                        Stream.of("nodes", TextFormats.listed(nodes), "count", nodes.size()), Stream.of(parameters))
                .toArray();
        return new Condition(
                severity,
                code,
                Message.of(wording + ".title", all),
                Message.of(wording + ".detail", all),
                Message.of(wording + ".advice", all),
                nodes);
    }

    /** Returns whether writes to the groups that this condition concerns fail. */
    boolean stopsWrites(DeploymentView view) {
        return switch (code) {
            case "apply-failed" -> false;
            case "writes-paused", "master-demoted" -> true;
            // An isolated observer can still write to the masters that it reaches.
            case "console-cut-off" ->
                FamilyGroup.of(view).stream().map(FamilyGroup::master).anyMatch(nodes::contains);
            default -> severity == Severity.ALERT;
        };
    }

    /** A sentinel's condition concerns every group that it monitors, unless the condition names one. */
    public boolean concerns(FamilyGroup group) {
        return switch (code) {
            case "sentinel-dissents", "no-spare" ->
                group.name().equals(detail.parameters().getString("name"));
            default ->
                Conditions.OF_THE_CONSOLE.contains(code) || nodes.stream().anyMatch(group::has);
        };
    }

    /** Ordered from most to least severe. */
    public enum Severity {
        /** Writes fail or are about to be lost. */
        ALERT,
        /** The deployment works, but is degraded or would not survive another failure. */
        WARN,
        /** The console cannot tell whether writes succeed or a failover is possible. */
        UNKNOWN,
        /** Needs no action; the deployment is still healthy. */
        INFO;

        /** Returns the name used in JSON. */
        public String level() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
