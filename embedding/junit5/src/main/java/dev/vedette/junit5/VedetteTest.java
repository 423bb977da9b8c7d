package dev.vedette.junit5;

import dev.vedette.embedded.LaunchMode;
import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.embedded.VedetteOptions;
import dev.vedette.junit5.impl.VedetteExtension;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Starts a {@link VedetteDeployment} on free ports for a test class, and closes it afterwards.
 *
 * <pre>
 * &#64;VedetteTest(replicas = 2, sentinels = 3)
 * class CheckoutTest {
 *     &#64;Test
 *     void keepsTheCartThroughAFailover(VedetteDeployment redis) {
 *         redis.master().kill();
 *         redis.awaitFailover();
 *     }
 * }
 * </pre>
 *
 * <p>The deployment is injected into parameters and unassigned fields of its type; {@link VedetteUri} injects its URI.
 * In a Spring test context, the deployment replaces the Redis servers that the application configures. A client bean
 * that still points at another server fails the start of the context.
 *
 * <p>By default, the deployment is {@linkplain #reset reset} before each test and its {@code BeforeEach} methods.
 * Nested classes share it unless they have their own annotation. Classes can run in parallel; tests that share a
 * deployment run one at a time.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ExtendWith(VedetteExtension.class)
public @interface VedetteTest {

    /** The number of replicas of each master. */
    int replicas() default 0;

    /** The number of sentinels. Their quorum is a majority. */
    int sentinels() default 0;

    /** The number of masters of a cluster; 0 for no cluster. See {@link VedetteOptions#setShards}. */
    int shards() default 0;

    /** Whether the servers run in quorum mode. See {@link VedetteOptions#setWriteQuorum}. */
    boolean writeQuorum() default false;

    /** The servers' password; empty for none. */
    String password() default "";

    /** The name under which the sentinels monitor the master. */
    String masterName() default VedetteOptions.DEFAULT_MASTER_NAME;

    /** How long a node must be unresponsive before it counts as down. */
    long downAfterMillis() default VedetteOptions.DEFAULT_DOWN_AFTER_MILLIS;

    /** The limit for starting the deployment and for each wait. */
    long timeoutMillis() default VedetteOptions.DEFAULT_TIMEOUT_MILLIS;

    /** Additional lines of each server's redis.conf. See {@link VedetteOptions#addServerConfig}. */
    String[] serverConfig() default {};

    /** Additional lines of each sentinel's sentinel.conf. */
    String[] sentinelConfig() default {};

    /** Where the nodes run. */
    LaunchMode launchMode() default LaunchMode.AUTO;

    /** When the data is deleted. */
    ResetMode reset() default ResetMode.BEFORE_EACH_TEST;

    /**
     * Whether later classes with an equal annotation reuse the deployment, and with it Spring's cached context. It is
     * then closed at the end of the test run. Classes that run at the same time get separate deployments.
     */
    boolean shared() default false;
}
