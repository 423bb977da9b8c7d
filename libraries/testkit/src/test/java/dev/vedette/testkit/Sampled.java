package dev.vedette.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Runs only some of a class's slow cases in a short {@link Round}, and reports the others as skipped. A case is a marked test method, or one
 * invocation of a marked parameterized test. Any {@link #oneIn} consecutive seeds run each case once.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(Sampled.Condition.class)
public @interface Sampled {

    /** Must not exceed the number of cases, or some seeds would run none. */
    int oneIn();

    /** Numbers the cases by method name and invocation, and selects by that number. */
    final class Condition implements ExecutionCondition {

        private static final Pattern INVOCATION = Pattern.compile("\\[test-template-invocation:#(\\d+)]$");

        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            if (!context.getConfigurationParameter(Round.SHORT_PROPERTY, Boolean::parseBoolean)
                    .orElse(false)) {
                return ConditionEvaluationResult.enabled("A long round runs all cases");
            }
            Method method = context.getRequiredTestMethod();
            long number = position(method);
            Matcher invocation = INVOCATION.matcher(context.getUniqueId());
            if (invocation.find()) {
                number += Integer.parseInt(invocation.group(1)) - 1;
            } else if (AnnotationSupport.isAnnotated(method, TestTemplate.class)) {
                return ConditionEvaluationResult.enabled("Each invocation is a case");
            }
            long seed = context.getConfigurationParameter(Round.SEED_PROPERTY, Long::parseLong)
                    .orElse(0L);
            int oneIn = method.getAnnotation(Sampled.class).oneIn();
            return (number - seed) % oneIn == 0
                    ? ConditionEvaluationResult.enabled("In the sample")
                    : ConditionEvaluationResult.disabled("Not in the sample of seed " + seed);
        }

        private static int position(Method method) {
            return Stream.of(method.getDeclaringClass().getDeclaredMethods())
                    .filter(each -> each.isAnnotationPresent(Sampled.class))
                    .sorted(Comparator.comparing(Method::getName))
                    .toList()
                    .indexOf(method);
        }
    }
}
