package dev.vedette.process.log;

import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicReference;
import java.util.logging.Handler;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.regex.Pattern;

/** Forwards java.util.logging, which Hazelcast uses, to the process's log. */
public final class JulBridge extends Handler {

    /**
     * During a network partition, Hazelcast warns several times a second about each lost connection, member and
     * operation. The cluster package already reports unreachable hosts, so only Hazelcast's SEVERE messages are logged
     * as warnings.
     */
    private static final String HAZELCAST = "com.hazelcast.";

    /**
     * Configuration errors are logged at verbose level, because {@code HazelcastFile} reports them with the file name.
     */
    private static final String HAZELCAST_CONFIG = "com.hazelcast.config.";

    /** Every failed join attempt logs these. {@code Membership} retries and reports the failure itself. */
    private static final Pattern JOIN_FAILED =
            Pattern.compile("(?i)could not join cluster|Hazelcast instance is not active");

    /** Precedes the reason for a rejected join, such as a version mismatch. The same reason is a warning only once. */
    private static final String JOIN_REJECTED = "Reason of failure for node join: ";

    private final SimpleFormatter formatter = new SimpleFormatter();
    private final AtomicReference<String> lastJoinRejection = new AtomicReference<>("");

    private JulBridge() {}

    /** Replaces the handlers of java.util.logging, unless the process belongs to another application. Idempotent. */
    public static synchronized void install() {
        if (!ProcessLog.isInstalled()) {
            return;
        }
        Logger root = LogManager.getLogManager().getLogger("");
        for (Handler handler : root.getHandlers()) {
            if (handler instanceof JulBridge) {
                return;
            }
            root.removeHandler(handler);
        }
        root.addHandler(new JulBridge());
        root.setLevel(java.util.logging.Level.INFO);
    }

    @Override
    public void publish(LogRecord record) {
        Level level = level(record.getLevel().intValue());
        if (!ProcessLog.target().isLoggable(level)) {
            return;
        }
        String text = formatter.formatMessage(record).strip();
        String logger = String.valueOf(record.getLoggerName());
        boolean severe = record.getLevel().intValue() >= java.util.logging.Level.SEVERE.intValue();
        boolean minor = logger.startsWith(HAZELCAST) && (!severe || logger.startsWith(HAZELCAST_CONFIG));
        if (level == Level.WARNING && (minor || isRedundantJoinFailure(text))) {
            level = Level.DEBUG;
        }
        Throwable thrown = record.getThrown();
        String message = ProcessLog.named(logger, thrown == null ? text : text + ": " + thrown);
        ProcessLog.target().log(level, message.replace("\n", " | "));
        if (thrown != null) {
            ProcessLog.target().log(Level.TRACE, "Stack trace", thrown);
        }
    }

    private boolean isRedundantJoinFailure(String text) {
        int at = text.indexOf(JOIN_REJECTED);
        if (at < 0) {
            return JOIN_FAILED.matcher(text).find();
        }
        String reason = text.substring(at);
        return reason.equals(lastJoinRejection.getAndSet(reason));
    }

    /** Maps a library's INFO level to verbose. Warnings stay warnings. */
    private static Level level(int value) {
        if (value >= java.util.logging.Level.WARNING.intValue()) {
            return Level.WARNING;
        }
        return value >= java.util.logging.Level.INFO.intValue() ? Level.DEBUG : Level.TRACE;
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
