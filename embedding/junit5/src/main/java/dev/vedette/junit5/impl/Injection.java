package dev.vedette.junit5.impl;

import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.junit5.VedetteUri;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** Selects the fields and parameters to inject, and computes their values. */
final class Injection {

    private Injection() {}

    static boolean supports(AnnotatedElement element, Class<?> type) {
        return type == VedetteDeployment.class || AnnotationSupport.isAnnotated(element, VedetteUri.class);
    }

    static Object value(AnnotatedElement element, Class<?> type, VedetteDeployment deployment) {
        Optional<VedetteUri> annotation = AnnotationSupport.findAnnotation(element, VedetteUri.class);
        if (annotation.isEmpty()) {
            return deployment;
        }
        if (type != URI.class && type != String.class) {
            throw new ExtensionConfigurationException("@VedetteUri needs the type URI or String: " + element);
        }
        VedetteUri wanted = annotation.get();
        if (wanted.sentinel() && wanted.forwarded()) {
            throw new ExtensionConfigurationException("@VedetteUri takes either sentinel or forwarded: " + element);
        }
        URI uri = wanted.sentinel()
                ? deployment.sentinelUri()
                : wanted.forwarded() ? deployment.forwardedUri() : deployment.uri();
        return type == URI.class ? uri : uri.toString();
    }

    /**
     * Sets the fields of an instance, or the static fields of a class if the instance is null. A field that already
     * holds a deployment is left alone.
     */
    static void setFields(Class<?> type, @Nullable Object instance, VedetteDeployment deployment)
            throws IllegalAccessException {
        for (Field field : fields(type, instance == null)) {
            if (field.getType() != VedetteDeployment.class || field.get(instance) == null) {
                field.set(instance, value(field, field.getType(), deployment));
            }
        }
    }

    /** Clears the static fields that hold the deployment, because a subclass may run next with its own. */
    static void clearStaticFields(Class<?> type, VedetteDeployment deployment) throws IllegalAccessException {
        for (Field field : fields(type, true)) {
            if (deployment.equals(field.get(null))) {
                field.set(null, null);
            }
        }
    }

    private static List<Field> fields(Class<?> type, boolean statics) {
        List<Field> fields = ReflectionSupport.findFields(
                type,
                field -> Modifier.isStatic(field.getModifiers()) == statics
                        && !Modifier.isFinal(field.getModifiers())
                        && supports(field, field.getType()),
                HierarchyTraversalMode.TOP_DOWN);
        fields.forEach(field -> field.setAccessible(true));
        return fields;
    }
}
