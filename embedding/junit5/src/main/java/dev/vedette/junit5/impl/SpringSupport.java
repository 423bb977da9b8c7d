package dev.vedette.junit5.impl;

import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/**
 * Passes a deployment's properties to the Spring context of its test class, and closes that context after the class.
 * Only Spring loads this class, through {@code META-INF/spring.factories}.
 */
public final class SpringSupport implements ContextCustomizerFactory, TestExecutionListener {

    /** Part of Spring's cache key, so classes with different deployments do not share a context. */
    private record Properties(ClassDeployment deployment) implements ContextCustomizer {
        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
            context.getEnvironment()
                    .getPropertySources()
                    .addFirst(new MapPropertySource(
                            "vedette", Map.copyOf(deployment.get().springProperties())));
        }
    }

    @Override
    public @Nullable ContextCustomizer createContextCustomizer(
            Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
        if (ClassDeployment.annotation(testClass).isPresent()) {
            return new Properties(ClassDeployment.of(testClass));
        }
        for (Class<?> type = testClass; isInner(type); type = type.getEnclosingClass()) {
            if (ClassDeployment.annotation(type.getEnclosingClass()).isPresent()) {
                return new Properties(ClassDeployment.ofEnclosing(type.getEnclosingClass()));
            }
        }
        return null;
    }

    private static boolean isInner(Class<?> type) {
        return type.isMemberClass() && !Modifier.isStatic(type.getModifiers());
    }

    /** Closes the context, whose clients would otherwise keep reconnecting to the closed deployment. */
    @Override
    public void afterTestClass(TestContext context) {
        if (ClassDeployment.annotation(context.getTestClass()).isPresent()) {
            context.markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
        }
    }
}
