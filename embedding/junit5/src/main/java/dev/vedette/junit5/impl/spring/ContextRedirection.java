package dev.vedette.junit5.impl.spring;

import dev.vedette.embedded.VedetteDeployment;
import java.util.Objects;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.util.ClassUtils;

/** Installs the connection details and property overrides in one context, and checks each of its beans. */
public final class ContextRedirection implements InstantiationAwareBeanPostProcessor {

    private static final String SOURCE = "vedette";

    private final ConfigurableApplicationContext context;
    private final VedetteDeployment deployment;
    private final ApplicationSettings settings;
    private volatile @Nullable Target target;

    private ContextRedirection(ConfigurableApplicationContext context, VedetteDeployment deployment) {
        this.context = context;
        this.deployment = deployment;
        this.settings = new ApplicationSettings(context.getEnvironment());
    }

    /** Call before the context is refreshed. */
    public static void install(ConfigurableApplicationContext context, VedetteDeployment deployment) {
        ContextRedirection redirection = new ContextRedirection(context, deployment);
        redirection.overrideProperties();
        BootConnection.DETAILS_TYPES.forEach(type -> redirection.register(type, BootConnection::details));
        context.getBeanFactory().addBeanPostProcessor(redirection);
        // This runs after the configuration classes have added their property sources and beans, so that Redisson
        // calls this customizer after the application's.
        context.addBeanFactoryPostProcessor(factory -> {
            redirection.overrideProperties();
            redirection.register(RedissonConnection.CUSTOMIZER_TYPE, RedissonConnection::customizer);
        });
    }

    private Target target() {
        return Objects.requireNonNull(target);
    }

    private synchronized void overrideProperties() {
        MutablePropertySources sources = context.getEnvironment().getPropertySources();
        sources.remove(SOURCE);
        target = Target.of(deployment, settings);
        sources.addFirst(new MapPropertySource(SOURCE, PropertyOverrides.of(target(), settings)));
    }

    /** Registers a primary bean of the named type, if the application has that type. */
    private void register(String typeName, BiFunction<Class<?>, Target, Object> factory) {
        if (ClassUtils.isPresent(typeName, context.getClassLoader())) {
            Class<?> type = ClassUtils.resolveClassName(typeName, context.getClassLoader());
            RootBeanDefinition definition = new RootBeanDefinition(type);
            definition.setInstanceSupplier(() -> factory.apply(type, target()));
            definition.setPrimary(true);
            ((BeanDefinitionRegistry) context.getBeanFactory())
                    .registerBeanDefinition(SOURCE + type.getSimpleName(), definition);
        }
    }

    /** Restores the precedence of the overrides, because dynamic properties and some libraries also add theirs first. */
    @Override
    public @Nullable Object postProcessBeforeInstantiation(Class<?> type, String name) {
        if (!context.getEnvironment()
                .getPropertySources()
                .iterator()
                .next()
                .getName()
                .equals(SOURCE)) {
            overrideProperties();
        }
        return null;
    }

    /** Checks a connection factory before it can connect, unless Spring Boot has yet to bind its properties. */
    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (!BootConnection.isBoundLater(context.getBeanFactory(), name)) {
            check(bean, name);
        }
        return bean;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (BootConnection.isProperties(bean)) {
            BootConnection.clearUnused(bean, target());
        }
        check(bean, name);
        return bean;
    }

    private void check(Object bean, String name) {
        for (String address : ClientAddresses.of(bean)) {
            if (!target().contains(address) && !settings.allows(address)) {
                throw new IllegalStateException("The bean '" + name + "' uses the Redis server " + address
                        + ", which is not part of the @VedetteTest deployment. Configure the bean with ${vedette.host}"
                        + " and ${vedette.port}, or with ${vedette.url}. If the test must use that server, set "
                        + ApplicationSettings.ALLOWED + "=" + address + ".");
            }
        }
    }
}
