package dev.vedette.junit5.impl;

import dev.vedette.embedded.VedetteDeployment;
import java.lang.reflect.Parameter;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestInstancePostProcessor;
import org.junit.platform.commons.support.AnnotationSupport;

/** The extension behind {@link dev.vedette.junit5.VedetteTest}. */
public final class VedetteExtension
        implements ExecutionCondition,
                BeforeAllCallback,
                TestInstancePostProcessor,
                BeforeEachCallback,
                AfterEachCallback,
                AfterAllCallback,
                ParameterResolver {

    private static final Namespace NAMESPACE = Namespace.create(VedetteExtension.class);

    private static final Set<String> QUARKUS_TESTS = Set.of(
            "io.quarkus.test.junit.QuarkusTestExtension",
            "io.quarkus.test.junit.QuarkusIntegrationTestExtension",
            "io.quarkus.test.junit.QuarkusMainTestExtension");

    /** Rejects Quarkus tests. Conditions run before any extension can start the application. */
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        for (ExtendWith extensions :
                AnnotationSupport.findRepeatableAnnotations(context.getTestClass(), ExtendWith.class)) {
            for (Class<?> extension : extensions.value()) {
                if (QUARKUS_TESTS.contains(extension.getName())) {
                    throw new ExtensionConfigurationException(
                            "@VedetteTest cannot configure Quarkus, so the application would"
                                    + " use its own Redis server. Remove the annotation, and return"
                                    + " VedetteDeployment.quarkusProperties() from a QuarkusTestResourceLifecycleManager.");
                }
            }
        }
        return ConditionEvaluationResult.enabled("Not a Quarkus test");
    }

    /** Closes the shared deployments at the end of the run. */
    @SuppressWarnings("deprecation") // JUnit before 5.13 closes only a CloseableResource.
    private static final class EndOfRun implements AutoCloseable, ExtensionContext.Store.CloseableResource {
        @Override
        public void close() {
            PooledDeployment.closeIdle();
        }
    }

    @Override
    @SuppressWarnings("deprecation") // JUnit 5 has no computeIfAbsent.
    public void beforeAll(ExtensionContext context) throws IllegalAccessException {
        context.getRoot().getStore(NAMESPACE).getOrComputeIfAbsent(EndOfRun.class, key -> new EndOfRun());
        VedetteDeployment deployment = deploymentOf(context).get();
        context.getStore(NAMESPACE).put(context.getUniqueId(), (Injected) () -> deployment);
        Injection.setFields(context.getRequiredTestClass(), null, deployment);
    }

    /** Wraps the deployment, because JUnit closes every {@link AutoCloseable} in its store. */
    private interface Injected {
        VedetteDeployment deployment();
    }

    @Override
    public void postProcessTestInstance(Object instance, ExtensionContext context) throws IllegalAccessException {
        Injection.setFields(instance.getClass(), instance, deploymentOf(context).get());
    }

    @Override
    public void beforeEach(ExtensionContext context) throws InterruptedException, IllegalAccessException {
        ClassDeployment shared = deploymentOf(context);
        shared.acquire();
        context.getStore(NAMESPACE).put(context.getUniqueId(), shared);
        VedetteDeployment deployment = shared.get();
        shared.prepareTest();
        // The previous test may have caused a failover, which changes the master's URI.
        for (Object instance : context.getRequiredTestInstances().getAllInstances()) {
            if (owner(contextOf(instance.getClass(), context)).equals(owner(context))) {
                Injection.setFields(instance.getClass(), null, deployment);
                Injection.setFields(instance.getClass(), instance, deployment);
            }
        }
    }

    @Override
    public void afterEach(ExtensionContext context) {
        ClassDeployment acquired = context.getStore(NAMESPACE).remove(context.getUniqueId(), ClassDeployment.class);
        if (acquired != null) {
            acquired.release();
        }
    }

    @Override
    public void afterAll(ExtensionContext context) throws IllegalAccessException {
        Class<?> testClass = context.getRequiredTestClass();
        Injected injected = context.getStore(NAMESPACE).remove(context.getUniqueId(), Injected.class);
        try {
            if (injected != null) {
                Injection.clearStaticFields(testClass, injected.deployment());
            }
        } finally {
            ClassDeployment.close(testClass);
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return Injection.supports(
                parameter.getParameter(), parameter.getParameter().getType());
    }

    @Override
    public Object resolveParameter(ParameterContext parameterContext, ExtensionContext context) {
        Parameter parameter = parameterContext.getParameter();
        return Injection.value(
                parameter, parameter.getType(), deploymentOf(context).get());
    }

    private static ExtensionContext contextOf(Class<?> testClass, ExtensionContext context) {
        return context.getTestClass().equals(Optional.of(testClass))
                ? context
                : contextOf(testClass, context.getParent().orElseThrow());
    }

    private static ClassDeployment deploymentOf(ExtensionContext context) {
        return ClassDeployment.of(owner(context)
                .orElseThrow(() -> new ExtensionConfigurationException(
                        "Annotate the test class with @VedetteTest instead of registering VedetteExtension")));
    }

    /** Returns the innermost test class that has the annotation. */
    private static Optional<Class<?>> owner(ExtensionContext context) {
        return context.getTestClass()
                .filter(type -> ClassDeployment.annotation(type).isPresent())
                .or(() -> context.getParent().flatMap(VedetteExtension::owner));
    }
}
