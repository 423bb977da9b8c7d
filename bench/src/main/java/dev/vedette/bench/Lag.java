package dev.vedette.bench;

import dev.vedette.socket.Frame;
import dev.vedette.socket.RawConnection;
import java.io.IOException;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures replication lag: the time from a master's reply until the write is visible on a replica. Writes a number to
 * the master, then polls the replica with GET until it returns that number. Prints one line of JSON.
 *
 * <p>{@code java -cp 'bench/target/bench.jar:bench/target/lib/*' dev.vedette.bench.Lag --master 6379 --replica 6380}
 */
@Command(
        name = "lag",
        mixinStandardHelpOptions = true,
        description = "Measures the time from a master's reply until the write is visible on a replica.")
public final class Lag implements Callable<Integer> {

    private static final long NANOS_MAX = TimeUnit.SECONDS.toNanos(60);
    private static final String KEY = "bench:lag";

    @Option(names = "--master", required = true, description = "Local port of the master.")
    private int masterPort;

    @Option(names = "--replica", required = true, description = "Local port of the replica.")
    private int replicaPort;

    @Option(names = "--seconds", description = "Duration of the measurement. Default: ${DEFAULT-VALUE}")
    private double seconds = 10;

    @Option(names = "--warmup", description = "Warm-up time in seconds. Default: ${DEFAULT-VALUE}")
    private double warmupSeconds = 2;

    @Option(names = "--rate", description = "Writes per second. Default: ${DEFAULT-VALUE}")
    private double rate = 100;

    private final Histogram nanos = new Histogram(NANOS_MAX, 3);
    private long polls;

    private Lag() {}

    /** Exits with status 0 if every reply was as expected. */
    public static void main(String[] arguments) {
        Program.run(new Lag(), arguments);
    }

    @Override
    public Integer call() throws IOException {
        TimerSlack.sleepExactly();
        try (RawConnection master = RawConnection.loopback(masterPort, RawConnection.NO_TIMEOUT);
                RawConnection replica = RawConnection.loopback(replicaPort, RawConnection.NO_TIMEOUT)) {
            long start = System.nanoTime();
            long from = start + (long) (warmupSeconds * 1e9);
            long until = from + (long) (seconds * 1e9);
            long due = start;
            for (long number = 1; due - until < 0; number++, due += (long) (1e9 / rate)) {
                sleepUntil(due);
                String text = Long.toString(number);
                if (!text(master.call("SET", KEY, text)).equals("OK")) {
                    throw new IOException("the master rejected the write");
                }
                long acknowledged = System.nanoTime();
                long visible = awaitVisible(replica, text, acknowledged);
                if (acknowledged - from < 0) {
                    polls = 0;
                } else {
                    nanos.recordValue(visible - acknowledged);
                }
            }
        }
        Latencies latencies = new Latencies(nanos);
        System.out.printf(
                Locale.ROOT,
                "{\"writes\": %d, \"questions\": %d, \"p50_us\": %.1f, \"p99_us\": %.1f, \"max_us\": %.1f}%n",
                latencies.count(),
                polls,
                latencies.micros(50),
                latencies.micros(99),
                latencies.maxMicros());
        return 0;
    }

    private static void sleepUntil(long due) {
        for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    private long awaitVisible(RawConnection replica, String text, long since) throws IOException {
        while (true) {
            polls++;
            boolean there = text(replica.call("GET", KEY)).equals(text);
            long now = System.nanoTime();
            if (there) {
                return now;
            }
            if (now - since > NANOS_MAX) {
                throw new IOException("timed out waiting for the write to reach the replica");
            }
        }
    }

    private static String text(Frame reply) throws IOException {
        if (reply.isError()) {
            throw new IOException("unexpected reply: -" + reply.text());
        }
        return reply.text();
    }
}
