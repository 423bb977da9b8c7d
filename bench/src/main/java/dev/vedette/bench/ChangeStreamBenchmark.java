package dev.vedette.bench;

import dev.vedette.commands.Args;
import dev.vedette.replication.backlog.Backlog;
import dev.vedette.store.state.change.ChangeStream;
import dev.vedette.wire.resp.RespEncoder;
import java.nio.charset.StandardCharsets;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Measures propagating a SET (16-byte key, 3-byte value), with 64 commands per event-loop iteration.
 *
 * <p>{@code make bench-micro ONLY=ChangeStreamBenchmark}
 */
@State(Scope.Thread)
public class ChangeStreamBenchmark extends MicroBenchmark {

    private static final int BATCH = 64;
    private static final int BACKLOG_BYTES = 1024 * 1024;

    private final Args args = Args.of("SET", "key:000000000123", "abc");
    private final byte[] encoded = RespEncoder.commandBytes(
            "SET".getBytes(StandardCharsets.US_ASCII),
            "key:000000000123".getBytes(StandardCharsets.US_ASCII),
            "abc".getBytes(StandardCharsets.US_ASCII));
    private final ChangeStream open = new ChangeStream(() -> {});
    private final ChangeStream closed = new ChangeStream(() -> {});
    private Backlog backlog = new Backlog(0, BACKLOG_BYTES);

    /** Opens the stream. */
    @Setup(Level.Trial)
    public void begin() {
        open.open(0);
        backlog.release();
        backlog = new Backlog(0, BACKLOG_BYTES);
    }

    private void drainToBacklog() {
        open.take((offset, bytes, length) -> backlog.append(bytes, length));
        backlog.trim(Long.MAX_VALUE);
    }

    /** With the stream closed: no replica and no AOF. */
    @Benchmark
    @OperationsPerInvocation(BATCH)
    public long nobodyReads() {
        for (int i = 0; i < BATCH; i++) {
            closed.addEncoded(0, encoded, 0, encoded.length);
            closed.endUnit(true);
        }
        return closed.offset();
    }

    /** Copies the original request bytes into the backlog. */
    @Benchmark
    @OperationsPerInvocation(BATCH)
    public long intoBacklogAsItCame() {
        for (int i = 0; i < BATCH; i++) {
            open.addEncoded(0, encoded, 0, encoded.length);
            open.endUnit(true);
        }
        drainToBacklog();
        return backlog.end();
    }

    /** Encodes the command from its arguments into the backlog. */
    @Benchmark
    @OperationsPerInvocation(BATCH)
    public long intoBacklogEncoded() {
        for (int i = 0; i < BATCH; i++) {
            open.add(0, args);
            open.endUnit(true);
        }
        drainToBacklog();
        return backlog.end();
    }
}
