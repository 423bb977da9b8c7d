package dev.vedette.bus.remote;

import dev.vedette.bus.seal.RejectionReason;
import java.lang.System.Logger.Level;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Logs rejected bus records without flooding the log. For each reason, it logs a warning at the first rejection and a
 * summary once the rejections have stopped. Thread-safe.
 */
final class RejectionLog {

    /** The time without rejections after which a problem counts as resolved. Several heartbeat intervals. */
    static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(20);

    private static final class Incident {
        long records;
        long lastNanos;
    }

    private final System.Logger log;
    private final Map<RejectionReason, Incident> incidents = new EnumMap<>(RejectionReason.class);

    RejectionLog(System.Logger log) {
        this.log = log;
    }

    /** Counts a rejected record. */
    synchronized void refused(RejectionReason why, String from, long nowNanos) {
        Incident incident = incidents.get(why);
        if (incident == null) {
            incident = new Incident();
            incidents.put(why, incident);
            log.log(Level.WARNING, startMessage(why, from.isEmpty() ? "a member" : from));
        }
        incident.records++;
        incident.lastNanos = nowNanos;
    }

    /** Logs the problems that have been resolved. Must be called periodically. */
    synchronized void tick(long nowNanos) {
        incidents.entrySet().removeIf(entry -> {
            Incident incident = entry.getValue();
            boolean over = nowNanos - incident.lastNanos > QUIET_NANOS;
            if (over) {
                log.log(Level.INFO, endMessage(entry.getKey()) + " Total refused: " + incident.records + ".");
            }
            return over;
        });
    }

    private static String startMessage(RejectionReason why, String from) {
        return switch (why) {
            case UNSEALED ->
                "Refusing cluster records from " + from
                        + ", which has no secret. Restart it with --cluster-secret-file.";
            case OTHER_SECRET ->
                "Refusing cluster records from " + from
                        + ", which has a different secret. Use the same --cluster-secret-file on all members.";
            case ALTERED ->
                "Refusing cluster records that claim to be from " + from
                        + ": authentication failed, so they were forged or altered in transit.";
            case REPEATED ->
                "Refusing cluster records that claim to be from " + from
                        + ": they are replayed, or the sender did not confirm them.";
            case SEALED ->
                "Cannot decrypt cluster records from " + from
                        + ", which also rejects ours: this process was started without --cluster-secret-file.";
        };
    }

    private static String endMessage(RejectionReason why) {
        return switch (why) {
            case UNSEALED -> "No longer receiving cluster records from a member without a secret.";
            case OTHER_SECRET -> "No longer receiving cluster records from a member with a different secret.";
            case ALTERED -> "No longer receiving forged or altered cluster records.";
            case REPEATED -> "No longer receiving replayed cluster records.";
            case SEALED -> "No longer receiving encrypted cluster records.";
        };
    }
}
