package dev.vedette.junit5.impl;

import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.embedded.VedetteOptions;
import dev.vedette.junit5.VedetteTest;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.support.AnnotationSupport;

/** The deployment of one annotated test class. It starts on first use. Thread-safe. */
final class ClassDeployment {

    /** Static, because Spring identifies a test only by its class and cannot reach JUnit's store. */
    private static final Map<Class<?>, ClassDeployment> OPEN = new ConcurrentHashMap<>();

    private final VedetteTest annotation;
    private final Semaphore exclusive = new Semaphore(1);
    private @Nullable VedetteDeployment deployment;

    private ClassDeployment(VedetteTest annotation) {
        this.annotation = annotation;
    }

    /** Returns the annotation of the class or a superclass, which may be a meta-annotation. */
    static Optional<VedetteTest> annotation(Class<?> testClass) {
        return AnnotationSupport.findAnnotation(testClass, VedetteTest.class);
    }

    /** Returns the deployment of a class that has the annotation. */
    static ClassDeployment of(Class<?> owner) {
        return OPEN.computeIfAbsent(
                owner, type -> new ClassDeployment(annotation(type).orElseThrow()));
    }

    /**
     * Returns the deployment that a nested class inherits from the class that declares it. The running test class may
     * be a subclass of that one.
     */
    static ClassDeployment ofEnclosing(Class<?> enclosing) {
        return OPEN.containsKey(enclosing)
                ? of(enclosing)
                : of(OPEN.keySet().stream()
                        .filter(enclosing::isAssignableFrom)
                        .findFirst()
                        .orElse(enclosing));
    }

    /** Closes the class's deployment, if it has one. */
    static void close(Class<?> owner) {
        ClassDeployment open = OPEN.remove(owner);
        if (open != null) {
            open.close();
        }
    }

    private synchronized void close() {
        if (deployment != null) {
            deployment.close();
        }
    }

    synchronized VedetteDeployment get() {
        if (deployment == null) {
            deployment = VedetteDeployment.start(new VedetteOptions()
                    .setReplicas(annotation.replicas())
                    .setSentinels(annotation.sentinels())
                    .setShards(annotation.shards())
                    .setWriteQuorum(annotation.writeQuorum())
                    .setPassword(annotation.password())
                    .setMasterName(annotation.masterName())
                    .setDownAfter(Duration.ofMillis(annotation.downAfterMillis()))
                    .setTimeout(Duration.ofMillis(annotation.timeoutMillis()))
                    .addServerConfig(annotation.serverConfig())
                    .addSentinelConfig(annotation.sentinelConfig())
                    .setLaunchMode(annotation.launchMode()));
        }
        return deployment;
    }

    /** Waits until no other test uses the deployment. */
    void acquire() throws InterruptedException {
        exclusive.acquire();
    }

    void release() {
        exclusive.release();
    }
}
