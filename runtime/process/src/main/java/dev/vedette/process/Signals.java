package dev.vedette.process;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.function.Consumer;

/**
 * Installs OS signal handlers. The only JVM API is {@code sun.misc.Signal}, which cannot be compiled against with
 * warnings as errors, so it is called by reflection.
 */
public final class Signals {

    private Signals() {}

    /**
     * Replaces the JVM's default handling of the named signals ({@code TERM}, {@code INT}). The handler receives the
     * signal's name on a JVM thread.
     */
    @SuppressWarnings("ReferenceEquality")
    public static void handle(Consumer<String> handler, String... names) {
        try {
            Class<?> signalClass = Class.forName("sun.misc.Signal");
            Class<?> handlerClass = Class.forName("sun.misc.SignalHandler");
            // Use core reflection, because method handles would generate classes at startup.
            Constructor<?> make = signalClass.getConstructor(String.class);
            Method getName = signalClass.getMethod("getName");
            Method install = signalClass.getMethod("handle", signalClass, handlerClass);
            Object adapter = Proxy.newProxyInstance(
                    Signals.class.getClassLoader(), new Class<?>[] {handlerClass}, (proxy, method, arguments) -> {
                        if (method.getName().equals("handle")) {
                            handler.accept((String) getName.invoke(arguments[0]));
                            return null;
                        }
                        return switch (method.getName()) {
                            case "hashCode" -> System.identityHashCode(proxy);
                            case "equals" -> proxy == arguments[0];
                            default -> "signal handler";
                        };
                    });
            for (String name : names) {
                install.invoke(null, make.newInstance(name), adapter);
            }
        } catch (ReflectiveOperationException unavailable) {
            throw new IllegalStateException("this JVM has no signal handling", unavailable);
        }
    }
}
