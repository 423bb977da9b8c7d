package dev.vedette.console.operate;

import dev.vedette.messages.Message;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The checks, steps and expected effects of an operation. */
final class OperationPlan {

    enum Verdict {
        OK,
        /** The plan can run once the operator has seen the warning. */
        WARN,
        /** The plan cannot run. */
        STOP
    }

    record Check(String topic, Verdict verdict, Message text) {}

    private final List<Check> checks = new ArrayList<>();
    private final List<Step> steps = new ArrayList<>();
    private final List<Step.Send> cleanup = new ArrayList<>();
    private final List<Message> effects = new ArrayList<>();
    private final List<JsonObject> candidates = new ArrayList<>();

    void ok(String topic, Message text) {
        checks.add(new Check(topic, Verdict.OK, text));
    }

    void warn(String topic, Message text) {
        checks.add(new Check(topic, Verdict.WARN, text));
    }

    void stop(String topic, Message text) {
        checks.add(new Check(topic, Verdict.STOP, text));
    }

    void then(Step step) {
        steps.add(step);
    }

    /** Adds CONFIG REWRITE if the server has a configuration file, so that a change survives a restart. */
    void thenRewriteConfig(Situation.Server server) {
        if (server.hasConfigFile()) {
            then(Step.attempt(server.id(), "CONFIG", "REWRITE"));
        }
    }

    /** Adds a command that is sent at the end, even after a step has failed. */
    void always(String node, String... command) {
        cleanup.add(Step.attempt(node, command));
    }

    void effect(Message text) {
        effects.add(text);
    }

    /** Adds one of the {@link RecoveryPreview#candidates}. */
    void candidate(JsonObject copy) {
        candidates.add(copy);
    }

    List<Check> checks() {
        return List.copyOf(checks);
    }

    List<Step> steps() {
        return List.copyOf(steps);
    }

    List<Step.Send> cleanup() {
        return List.copyOf(cleanup);
    }

    boolean isStopped() {
        return checks.stream().anyMatch(check -> check.verdict == Verdict.STOP);
    }

    /**
     * Hashes the parts that the operator confirms: the steps and the topics of warnings. Volatile numbers such as lag
     * are excluded.
     */
    String fingerprint() {
        String terms = Stream.concat(
                        Stream.concat(steps.stream(), cleanup.stream()).map(step -> step.node() + " " + step.text()),
                        checks.stream()
                                .filter(check -> check.verdict != Verdict.OK)
                                .map(Check::topic))
                .collect(Collectors.joining("\n"));
        return UUID.nameUUIDFromBytes(terms.getBytes(StandardCharsets.UTF_8)).toString();
    }

    JsonObject toJson() {
        return new JsonObject()
                .put("checks", checks.stream().map(OperationPlan::toJson).toList())
                .put(
                        "steps",
                        Stream.concat(
                                        steps.stream().map(OperationPlan::toJson),
                                        cleanup.stream()
                                                .map(step -> toJson(step).put("always", true)))
                                .toList())
                .put("effects", effects.stream().map(Message::text).toList())
                .put(
                        "effectDetails",
                        effects.stream()
                                .map(effect -> effect.putInto(new JsonObject(), "text"))
                                .toList())
                .put("candidates", List.copyOf(candidates))
                .put("stopped", isStopped())
                .put("fingerprint", fingerprint());
    }

    private static JsonObject toJson(Check check) {
        JsonObject json = JsonObject.of("verdict", check.verdict.name().toLowerCase(Locale.ROOT));
        Message.of("topic." + check.topic.toLowerCase(Locale.ROOT)).putInto(json, "topic");
        return check.text.putInto(json, "text");
    }

    private static JsonObject toJson(Step step) {
        return step.text().putInto(JsonObject.of("node", step.node()), step instanceof Step.Send ? "command" : "wait");
    }
}
