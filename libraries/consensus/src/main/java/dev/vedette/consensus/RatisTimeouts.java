package dev.vedette.consensus;

import java.lang.reflect.Field;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.apache.ratis.server.DivisionProperties;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.TimeDuration;

/**
 * Makes the election timeout of a running Ratis server variable. Ratis uses one fixed value both to detect a dead leader
 * and to wait for votes, so it elects no leader if an fsync takes longer. It has no API to separate the two, and this
 * class therefore sets two private fields. {@code SlowVotersIT} fails if an upgrade breaks this.
 */
final class RatisTimeouts implements DivisionProperties {

    /** Ratis reads the minimum and then the maximum, and its thread dies if the second value is the smaller one. */
    private static final ThreadLocal<Long> LAST_MINIMUM_MS = ThreadLocal.withInitial(() -> 0L);

    private final DivisionProperties configured;
    private final LongSupplier timeoutMs;

    private RatisTimeouts(DivisionProperties configured, LongSupplier timeoutMs) {
        this.configured = configured;
        this.timeoutMs = timeoutMs;
    }

    /** @param keepFirstTimeout true to leave the first election its own, fixed timeout */
    static void install(RaftServer.Division division, LongSupplier timeoutMs, boolean keepFirstTimeout) {
        try {
            field(division, "divisionProperties").set(division, new RatisTimeouts(division.properties(), timeoutMs));
            if (!keepFirstTimeout) {
                ((AtomicBoolean) field(division, "firstElectionSinceStartup").get(division)).set(false);
            }
        } catch (ReflectiveOperationException changed) {
            throw new IllegalStateException("unsupported version of Apache Ratis", changed);
        }
    }

    private static Field field(RaftServer.Division division, String name) throws NoSuchFieldException {
        Field field = division.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    @Override
    public TimeDuration minRpcTimeout() {
        long millis = timeoutMs.getAsLong();
        LAST_MINIMUM_MS.set(millis);
        return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
    }

    @Override
    public TimeDuration maxRpcTimeout() {
        long millis = Math.max(2 * timeoutMs.getAsLong(), LAST_MINIMUM_MS.get());
        LAST_MINIMUM_MS.remove();
        return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
    }

    @Override
    public TimeDuration rpcSleepTime() {
        return configured.rpcSleepTime();
    }

    @Override
    public TimeDuration rpcSlownessTimeout() {
        return configured.rpcSlownessTimeout();
    }
}
