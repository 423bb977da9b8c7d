package dev.vedette.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Marks a class that restarts many JVMs at once, or keeps a deployment under load. Such classes run one at a time, beside
 * lighter ones: on two cores they would only slow each other down, towards {@link Eventually#LIMIT}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ResourceLock("cpu")
public @interface CpuHeavy {}
