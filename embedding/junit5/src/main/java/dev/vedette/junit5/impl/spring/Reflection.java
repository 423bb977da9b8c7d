package dev.vedette.junit5.impl.spring;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Uses types that are known only by name. */
final class Reflection {

    private Reflection() {}

    /** Returns whether the object's class or a superclass has this name. */
    static boolean isA(Object object, String className) {
        for (Class<?> type = object.getClass(); type != null; type = type.getSuperclass()) {
            if (type.getName().equals(className)) {
                return true;
            }
        }
        return false;
    }

    static @Nullable Object call(Object target, String name, @Nullable Object... arguments) {
        Method method = find(target, name, arguments);
        if (method == null) {
            throw new IllegalStateException("@VedetteTest does not support this version of "
                    + target.getClass().getName() + ": it has no method " + name);
        }
        ReflectionUtils.makeAccessible(method);
        return ReflectionUtils.invokeMethod(method, target, arguments);
    }

    /** Calls a setter that only some versions of the library have. */
    static void setIfPresent(Object target, String setter, @Nullable Object value) {
        if (find(target, setter, value) != null) {
            call(target, setter, value);
        }
    }

    private static @Nullable Method find(Object target, String name, @Nullable Object... arguments) {
        for (Method method : ReflectionUtils.getAllDeclaredMethods(target.getClass())) {
            Class<?>[] types = method.getParameterTypes();
            if (method.getName().equals(name)
                    && types.length == arguments.length
                    && IntStream.range(0, types.length)
                            .allMatch(i -> ClassUtils.isAssignableValue(types[i], arguments[i]))) {
                return method;
            }
        }
        return null;
    }

    /** Implements an interface. The handler does not receive the methods of {@link Object}. */
    @SuppressWarnings("ReferenceEquality")
    static Object implement(Class<?> type, InvocationHandler handler) {
        return Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> switch (method.getName()) {
                    case "equals" -> proxy == arguments[0];
                    case "hashCode" -> System.identityHashCode(proxy);
                    case "toString" -> "Vedette's " + type.getSimpleName();
                    default -> handler.invoke(proxy, method, arguments);
                });
    }
}
