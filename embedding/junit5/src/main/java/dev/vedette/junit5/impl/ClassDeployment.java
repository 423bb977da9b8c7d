package dev.vedette.junit5.impl;

import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.embedded.impl.HostedDeployment;
import dev.vedette.junit5.ResetMode;
import dev.vedette.junit5.VedetteTest;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.junit.platform.commons.support.AnnotationSupport;

/** One annotated test class's use of a deployment. It applies the class's {@link ResetMode}. Thread-safe. */
final class ClassDeployment {

    /** Static, because Spring identifies a test only by its class and cannot reach JUnit's store. */
    private static final Map<Class<?>, ClassDeployment> OPEN = new ConcurrentHashMap<>();

    private final VedetteTest annotation;
    private final Semaphore exclusive = new Semaphore(1);
    private final PooledDeployment pooled;
    private boolean prepared;

    private ClassDeployment(VedetteTest annotation) {
        this.annotation = annotation;
        this.pooled = PooledDeployment.take(annotation);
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

    /** Releases the class's deployment, if it has one. */
    static void close(Class<?> owner) {
        ClassDeployment open = OPEN.remove(owner);
        if (open != null) {
            open.pooled.release();
        }
    }

    PooledDeployment pooled() {
        return pooled;
    }

    /** The first call starts the deployment, or cleans up after the class that used it before. */
    synchronized VedetteDeployment get() {
        if (!prepared && pooled.isStarted()) {
            restore(pooled.get(), annotation.reset() != ResetMode.NEVER);
        }
        prepared = true;
        return pooled.get();
    }

    void prepareTest() {
        restore(get(), annotation.reset() == ResetMode.BEFORE_EACH_TEST);
    }

    private static void restore(VedetteDeployment deployment, boolean deleteData) {
        if (deleteData) {
            deployment.reset();
        } else {
            ((HostedDeployment) deployment).recover();
        }
    }

    /** Waits until no other test uses the deployment. */
    void acquire() throws InterruptedException {
        exclusive.acquire();
    }

    void release() {
        exclusive.release();
    }
}
