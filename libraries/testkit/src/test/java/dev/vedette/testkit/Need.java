package dev.vedette.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Assumptions;

/**
 * Something that a test needs besides a JDK, Maven and the POSIX utilities. This is the only way to skip a test: {@code
 * scripts/needs.sh} probes the machine, and records each skipped class for the report of {@code make test}.
 */
public enum Need {
    BASH,
    BROWSER,
    ENVIRONMENTS,
    JDK17,
    LINUX,
    LOOP_DEVICES,
    MOUNTS,
    NAMESPACES,
    NODE,
    OPENSSL,
    PATCHED_REDIS,
    PROMTOOL,
    REDIS,
    REDIS_PY,
    SEAWEEDFS,
    TIME_SLICES,
    UTIL_LINUX;

    private static final Set<Need> MET = ConcurrentHashMap.newKeySet();

    /** Returns the need that provides a program. */
    static Need of(String program) {
        return switch (program) {
            case "bash" -> BASH;
            case "node", "npm" -> NODE;
            case "promtool" -> PROMTOOL;
            case "redis-py-python" -> REDIS_PY;
            case "script" -> UTIL_LINUX;
            default -> program.startsWith("redis-") ? REDIS : LINUX;
        };
    }

    /** Skips the rest of the calling test unless the need is met. For a whole class or method, use {@link Needs}. */
    public void require() {
        reasonToSkip(callingTest()).ifPresent(Assumptions::abort);
    }

    /** Returns whether the need is met. If it is not, the calling test is reported as run only in part. */
    public boolean isMet() {
        return reasonToSkip(callingTest()).isEmpty();
    }

    Optional<String> reasonToSkip(Class<?> test) {
        if (MET.contains(this)) {
            return Optional.empty();
        }
        String script = Checkout.file("scripts/needs.sh").toString();
        try {
            Process probe = new ProcessBuilder(script, "require", name().toLowerCase(Locale.ROOT), test.getSimpleName())
                    .start();
            String reason = new String(probe.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
            if (probe.onExit().join().exitValue() != 0) {
                return Optional.of(reason.strip());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        MET.add(this);
        return Optional.empty();
    }

    private static Class<?> callingTest() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.filter(frame -> frame.getClassName().startsWith("dev.vedette."))
                        .toList())
                .getLast()
                .getDeclaringClass()
                .getNestHost();
    }
}
