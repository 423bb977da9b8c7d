package dev.vedette.junit5.impl.spring;

import dev.vedette.embedded.VedetteNode;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Describes the deployment to the auto-configuration of Spring Boot 3 and 4. */
final class BootConnection {

    private static final String BOOT_3 = "org.springframework.boot.autoconfigure.data.redis.Redis";
    private static final String BOOT_4 = "org.springframework.boot.data.redis.autoconfigure.DataRedis";

    static final List<String> DETAILS_TYPES = List.of(BOOT_3 + "ConnectionDetails", BOOT_4 + "ConnectionDetails");

    private BootConnection() {}

    /** Implements one of {@link #DETAILS_TYPES}, or its nested Standalone, Sentinel or Cluster interface. */
    static Object details(Class<?> type, Target target) {
        return Reflection.implement(type, (proxy, method, arguments) -> detail(proxy, method, target));
    }

    private static @Nullable Object detail(Object proxy, Method getter, Target target) throws Throwable {
        boolean sentinel = getter.getDeclaringClass().getSimpleName().equals("Sentinel");
        NodeCredentials login = sentinel ? target.sentinelLogin() : target.login();
        return switch (getter.getName()) {
            case "getStandalone" -> details(getter.getReturnType(), target);
            case "getSentinel" -> target.hasSentinels() ? details(getter.getReturnType(), target) : null;
            case "getCluster" -> target.isCluster() ? details(getter.getReturnType(), target) : null;
            case "getUsername" -> login.username();
            case "getPassword" -> login.password();
            case "getHost" -> target.master().host();
            case "getPort" -> target.master().port();
            case "getDatabase" -> target.database();
            case "getMaster" -> target.deployment().masterName();
            case "getNodes" -> nodes(getter, sentinel ? target.deployment().sentinels() : target.clusterNodes());
            default -> InvocationHandler.invokeDefault(proxy, getter);
        };
    }

    private static List<Object> nodes(Method getter, List<VedetteNode> nodes) throws ReflectiveOperationException {
        Class<?> type = (Class<?>) ((ParameterizedType) getter.getGenericReturnType()).getActualTypeArguments()[0];
        List<Object> converted = new ArrayList<>();
        for (VedetteNode node : nodes) {
            converted.add(type.getConstructor(String.class, int.class).newInstance(node.host(), node.port()));
        }
        return converted;
    }

    /** Returns whether the bean has {@code @ConfigurationProperties}, so that it holds defaults until it is initialized. */
    static boolean isBoundLater(ConfigurableListableBeanFactory beans, String name) {
        return beans.containsBeanDefinition(name)
                && beans.getBeanDefinition(name) instanceof AnnotatedBeanDefinition definition
                && Objects.<AnnotatedTypeMetadata>requireNonNullElse(
                                definition.getFactoryMethodMetadata(), definition.getMetadata())
                        .isAnnotated("org.springframework.boot.context.properties.ConfigurationProperties");
    }

    static boolean isProperties(Object bean) {
        return Reflection.isA(bean, BOOT_3 + "Properties") || Reflection.isA(bean, BOOT_4 + "Properties");
    }

    /** Removes the settings that do not apply. An override can only empty them, and Redisson tests for null. */
    static void clearUnused(Object properties, Target target) {
        BeanWrapper bean = PropertyAccessorFactory.forBeanPropertyAccess(properties);
        if (!target.hasSentinels()) {
            bean.setPropertyValue("sentinel", null);
        }
        if (!target.isCluster()) {
            bean.setPropertyValue("cluster", null);
        }
        for (String name : List.of("username", "password", "ssl.bundle", "sentinel.username", "sentinel.password")) {
            if (bean.isWritableProperty(name) && "".equals(bean.getPropertyValue(name))) {
                bean.setPropertyValue(name, null);
            }
        }
    }
}
