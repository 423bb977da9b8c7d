package dev.vedette.embedded.impl;

import dev.vedette.embedded.VedetteException;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** A node host in this JVM. Only JDK types cross the boundary between the class loaders. */
final class InProcessHost implements Host {

    private static final String NODE_HOST = "dev.vedette.vertx.impl.NodeHost";

    private final UnaryOperator<List<String>> host;

    /** @param loggers returns the logger with a given name */
    @SuppressWarnings("unchecked")
    InProcessHost(Function<String, System.Logger> loggers) {
        try {
            host = (UnaryOperator<List<String>>) RuntimeLoader.shared()
                    .loadClass(NODE_HOST)
                    .getConstructor(Function.class)
                    .newInstance(loggers);
        } catch (ReflectiveOperationException e) {
            throw new VedetteException("The vedette-embedded jar is incomplete: cannot load " + NODE_HOST, e);
        }
    }

    @Override
    public List<String> call(List<String> request) {
        try {
            return host.apply(request);
        } catch (IllegalArgumentException | IllegalStateException misuse) {
            throw misuse;
        } catch (RuntimeException e) {
            throw new VedetteException(e.getMessage() == null ? e.toString() : e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        call(List.of("close"));
    }
}
