package dev.vedette.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Skips a test class or method, with its set-up and tear-down, unless every {@link Need} is met. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(Needs.Condition.class)
public @interface Needs {

    Need[] value();

    /** Probes all needs, so that the report lists every missing one. */
    final class Condition implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            List<String> reasons = context.getElement().map(element -> element.getAnnotation(Needs.class)).stream()
                    .flatMap(needs -> Stream.of(needs.value()))
                    .flatMap(need -> need.reasonToSkip(context.getRequiredTestClass()).stream())
                    .toList();
            return reasons.isEmpty()
                    ? ConditionEvaluationResult.enabled("All needs are met")
                    : ConditionEvaluationResult.disabled(String.join("\n", reasons));
        }
    }
}
