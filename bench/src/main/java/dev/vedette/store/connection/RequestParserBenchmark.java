package dev.vedette.store.connection;

import dev.vedette.bench.MicroBenchmark;
import dev.vedette.commands.Args;
import dev.vedette.store.command.feed.RequestParser;
import dev.vedette.wire.resp.CommandDecoder;
import dev.vedette.wire.resp.RespEncoder;
import dev.vedette.wire.resp.RespFormatException;
import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/**
 * Measures request parsing in batches of 64 commands. Compares the store's parser with the simpler decoder in {@code
 * resp}, which copies its arguments. This class is in the store's package because the parser is not public.
 *
 * <p>{@code make bench-micro ONLY=RequestParserBenchmark}
 */
@State(Scope.Thread)
public class RequestParserBenchmark extends MicroBenchmark {

    private static final int BATCH = 64;

    private final byte[] gets = batch("GET", "key:000000000123");
    private final byte[] sets = batch("SET", "key:000000000123", "abc");
    private final byte[] mediumSets = batch("SET", "key:000000000123", "x".repeat(256));
    private final byte[] tens = batch("MSET", "k1", "v", "k2", "v", "k3", "v", "k4", "v", "k5", "v");
    private final byte[] inline = "GET key:000000000123\r\n".repeat(BATCH).getBytes(StandardCharsets.US_ASCII);
    private final Args args = new Args();
    private final RequestParser parser = new RequestParser(new RequestParser.Limits() {
        @Override
        public long bulkBytesMax() {
            return 512L * 1024 * 1024;
        }

        @Override
        public boolean isUnauthenticated() {
            return false;
        }
    });
    private final CommandDecoder decoder = new CommandDecoder();
    private final Buffer getsBuffer = Buffer.buffer(gets);

    private static byte[] batch(String... words) {
        byte[] command = RespEncoder.commandBytes(Arrays.stream(words)
                .map(word -> word.getBytes(StandardCharsets.US_ASCII))
                .toArray(byte[][]::new));
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (int i = 0; i < BATCH; i++) {
            all.writeBytes(command);
        }
        return all.toByteArray();
    }

    private int parse(byte[] bytes) {
        int commands = 0;
        int at = 0;
        while (parser.parse(bytes, at, bytes.length, args) == RequestParser.Found.COMMAND) {
            commands += parser.args(args).count();
            at = parser.next();
        }
        return commands;
    }

    @Benchmark
    @OperationsPerInvocation(BATCH)
    public int get() {
        return parse(gets);
    }

    /** SET with a 3-byte value. */
    @Benchmark
    @OperationsPerInvocation(BATCH)
    public int set() {
        return parse(sets);
    }

    /** SET with a 256-byte value. */
    @Benchmark
    @OperationsPerInvocation(BATCH)
    public int setOf256() {
        return parse(mediumSets);
    }

    /** MSET with five pairs: eleven arguments. */
    @Benchmark
    @OperationsPerInvocation(BATCH)
    public int elevenWords() {
        return parse(tens);
    }

    /** GET as an inline command. */
    @Benchmark
    @OperationsPerInvocation(BATCH)
    public int inlineGet() {
        return parse(inline);
    }

    /** GET, parsed by the decoder in {@code resp}. */
    @Benchmark
    @OperationsPerInvocation(BATCH)
    public int wireGet() throws RespFormatException {
        decoder.feed(getsBuffer);
        int words = 0;
        for (byte[][] command = decoder.next(); command != null; command = decoder.next()) {
            words += command.length;
        }
        return words;
    }
}
