package dev.vedette.junit5;

import dev.vedette.embedded.VedetteDeployment;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Injects the current master's {@linkplain VedetteDeployment#uri URI} into a parameter or field of a {@link
 * VedetteTest}. The type must be {@link java.net.URI} or {@link String}. Fields are updated before each test.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.PARAMETER, ElementType.FIELD})
public @interface VedetteUri {

    /** Whether to inject the {@linkplain VedetteDeployment#sentinelUri sentinels' URI} instead. */
    boolean sentinel() default false;

    /** Whether to inject the {@linkplain VedetteDeployment#forwardedUri URI that follows failovers} instead. */
    boolean forwarded() default false;
}
