package dev.vedette.junit5.impl;

import dev.vedette.junit5.impl.spring.ContextRedirection;
import java.lang.reflect.Modifier;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/**
 * Connects the Spring context of a test class to its deployment, and closes the context before the deployment.
 * Only Spring loads this class, through {@code META-INF/spring.factories}.
 */
public final class SpringSupport implements ContextCustomizerFactory, TestExecutionListener {

    /** Part of Spring's cache key, so classes with different deployments do not share a context. */
    private record Customizer(ClassDeployment deployment) implements ContextCustomizer {
        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
            ContextRedirection.install(context, deployment.get());
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Customizer that && deployment.pooled().equals(that.deployment.pooled());
        }

        @Override
        public int hashCode() {
            return deployment.pooled().hashCode();
        }
    }

    @Override
    public @Nullable ContextCustomizer createContextCustomizer(
            Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
        ClassDeployment deployment = deploymentOf(testClass);
        return deployment == null ? null : new Customizer(deployment);
    }

    private static @Nullable ClassDeployment deploymentOf(Class<?> testClass) {
        if (ClassDeployment.annotation(testClass).isPresent()) {
            return ClassDeployment.of(testClass);
        }
        for (Class<?> type = testClass; isInner(type); type = type.getEnclosingClass()) {
            if (ClassDeployment.annotation(type.getEnclosingClass()).isPresent()) {
                return ClassDeployment.ofEnclosing(type.getEnclosingClass());
            }
        }
        return null;
    }

    private static boolean isInner(Class<?> type) {
        return type.isMemberClass() && !Modifier.isStatic(type.getModifiers());
    }

    /** Schedules the close of the context, whose clients would otherwise keep reconnecting to the closed deployment. */
    @Override
    public void beforeTestClass(TestContext context) {
        ClassDeployment deployment = deploymentOf(context.getTestClass());
        if (deployment != null) {
            deployment.pooled().beforeClose(() -> context.markApplicationContextDirty(HierarchyMode.EXHAUSTIVE));
        }
    }
}
