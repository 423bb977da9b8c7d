package dev.vedette.store.platform.thread;

import io.netty.channel.EventLoop;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.util.concurrent.SingleThreadEventExecutor;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.concurrent.TimeUnit;

/**
 * Runs one nested, non-blocking event-loop iteration from inside a task: performs socket I/O, runs other tasks and
 * timers, and then returns to the calling task.
 *
 * <p>Must be called from a task, never from an I/O handler. During I/O dispatch the loop is iterating over the kernel's
 * event list, and a nested poll would corrupt that iteration.
 *
 * <p>It calls two protected methods of Netty's event loop, because Vert.x creates the loops and so rules out a subclass.
 * {@code StoreVerticleIT.anotherClientCanKillAScript} fails if an upgrade breaks this.
 */
public final class NestedIteration implements Runnable {

    private static final long TASKS_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(10);

    private static final class Steps {
        static final MethodHandle IO = step(SingleThreadIoEventLoop.class, "runIo", MethodType.methodType(int.class));
        static final MethodHandle TASKS =
                step(SingleThreadEventExecutor.class, "runAllTasks", MethodType.methodType(boolean.class, long.class));

        private Steps() {}

        private static MethodHandle step(Class<?> owner, String name, MethodType type) {
            try {
                MethodHandle step = MethodHandles.privateLookupIn(owner, MethodHandles.lookup())
                        .findVirtual(owner, name, type);
                return step.asType(step.type().changeReturnType(void.class));
            } catch (ReflectiveOperationException changed) {
                throw new IllegalStateException("unsupported Netty version: cannot access " + name, changed);
            }
        }
    }

    private final SingleThreadIoEventLoop loop;

    private NestedIteration(SingleThreadIoEventLoop loop) {
        this.loop = loop;
    }

    /**
     * Returns a runnable that performs one iteration of the loop. It does nothing if the loop is not an I/O event loop.
     */
    public static Runnable of(EventLoop loop) {
        return loop instanceof SingleThreadIoEventLoop known ? new NestedIteration(known) : NestedIteration::nothing;
    }

    private static void nothing() {}

    @Override
    public void run() {
        // A pending task stops the I/O poll from blocking.
        loop.execute(NestedIteration::nothing);
        try {
            Steps.IO.invokeExact(loop);
            Steps.TASKS.invokeExact((SingleThreadEventExecutor) loop, TASKS_NANOS_MAX);
        } catch (RuntimeException | Error unexpected) {
            throw unexpected;
        } catch (Throwable impossible) {
            throw new IllegalStateException("nested event-loop iteration failed", impossible);
        }
    }
}
