package dev.vedette.membership;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/**
 * Probes many ports concurrently for Hazelcast members. Hazelcast itself probes sequentially and waits five seconds for
 * each unresponsive port.
 */
final class PortProbe {

    /** The result of probing a port. */
    enum Answer {
        /** The peer sent Hazelcast's protocol header. */
        MEMBER,
        /** The peer accepted the connection but did not send Hazelcast's header. */
        OPEN,
        /** The host is up, but nothing listens on the port. */
        REFUSED,
        /** The connection attempt timed out, or failed without being refused. */
        NO_RESPONSE
    }

    /** The protocol header that both sides of a Hazelcast member connection send first. */
    private static final byte[] GREETING = "HZC".getBytes(StandardCharsets.US_ASCII);

    /** Maximum number of concurrent connections. */
    private static final int AT_ONCE_MAX = 256;

    private final Selector selector;
    private final Deque<InetSocketAddress> waiting;
    private final Map<InetSocketAddress, Answer> answers = new HashMap<>();
    private final boolean greeting;
    private final long timeoutNanos;

    private static final class Attempt {
        final InetSocketAddress address;
        final long deadlineNanos;
        final ByteBuffer received = ByteBuffer.allocate(GREETING.length);
        Answer soFar = Answer.NO_RESPONSE;

        Attempt(InetSocketAddress address, long deadlineNanos) {
            this.address = address;
            this.deadlineNanos = deadlineNanos;
        }
    }

    private PortProbe(Selector selector, Collection<InetSocketAddress> addresses, boolean greeting, Duration timeout) {
        this.selector = selector;
        this.greeting = greeting;
        this.waiting = new ArrayDeque<>(addresses);
        this.timeoutNanos = timeout.toNanos();
    }

    /**
     * Probes all addresses. Blocks for at most {@code timeout}, unless more than 256 are unresponsive.
     *
     * @param timeout the time allowed per address for connecting and exchanging headers
     */
    static Map<InetSocketAddress, Answer> probe(Collection<InetSocketAddress> addresses, Duration timeout)
            throws IOException {
        return probe(addresses, true, timeout);
    }

    /**
     * Like {@link #probe}, but sends nothing. A port that accepts the connection is reported as {@link Answer#OPEN}.
     */
    static Map<InetSocketAddress, Answer> connect(Collection<InetSocketAddress> addresses, Duration timeout)
            throws IOException {
        return probe(addresses, false, timeout);
    }

    private static Map<InetSocketAddress, Answer> probe(
            Collection<InetSocketAddress> addresses, boolean greeting, Duration timeout) throws IOException {
        if (addresses.isEmpty()) {
            return Map.of();
        }
        try (Selector selector = Selector.open()) {
            return new PortProbe(selector, addresses, greeting, timeout).run();
        }
    }

    private Map<InetSocketAddress, Answer> run() throws IOException {
        while (!waiting.isEmpty() || !selector.keys().isEmpty()) {
            while (!waiting.isEmpty() && selector.keys().size() < AT_ONCE_MAX) {
                connect(waiting.removeFirst());
            }
            selector.select(this::progress, 20);
            long now = System.nanoTime();
            for (SelectionKey key : selector.keys().toArray(SelectionKey[]::new)) {
                Attempt attempt = (Attempt) key.attachment();
                if (key.isValid() && now - attempt.deadlineNanos > 0) {
                    finish(key, attempt.soFar);
                }
            }
            selector.selectNow(); // deregisters the cancelled keys
        }
        return answers;
    }

    private void connect(InetSocketAddress address) throws IOException {
        SocketChannel channel = SocketChannel.open();
        try {
            channel.configureBlocking(false);
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            boolean connected = channel.connect(address);
            SelectionKey key = channel.register(
                    selector, SelectionKey.OP_CONNECT, new Attempt(address, System.nanoTime() + timeoutNanos));
            if (connected) {
                greet(key);
            }
        } catch (IOException | RuntimeException e) {
            channel.close();
            answers.put(address, failed(e));
        }
    }

    private void progress(SelectionKey key) {
        try {
            if (key.isConnectable()) {
                ((SocketChannel) key.channel()).finishConnect();
                greet(key);
            } else if (key.isReadable()) {
                listen(key);
            }
        } catch (IOException e) {
            Attempt attempt = (Attempt) key.attachment();
            finish(key, attempt.soFar == Answer.NO_RESPONSE ? failed(e) : attempt.soFar);
        }
    }

    private void greet(SelectionKey key) throws IOException {
        if (!greeting) {
            finish(key, Answer.OPEN);
            return;
        }
        ((Attempt) key.attachment()).soFar = Answer.OPEN;
        ((SocketChannel) key.channel()).write(ByteBuffer.wrap(GREETING));
        key.interestOps(SelectionKey.OP_READ);
    }

    private void listen(SelectionKey key) throws IOException {
        ByteBuffer received = ((Attempt) key.attachment()).received;
        int read = ((SocketChannel) key.channel()).read(received);
        if (read < 0) {
            finish(key, Answer.OPEN);
        } else if (!received.hasRemaining()) {
            finish(key, received.flip().equals(ByteBuffer.wrap(GREETING)) ? Answer.MEMBER : Answer.OPEN);
        }
    }

    private void finish(SelectionKey key, Answer answer) {
        answers.put(((Attempt) key.attachment()).address, answer);
        key.cancel();
        try {
            key.channel().close();
        } catch (IOException e) {
            // A failed close does not change the result.
        }
    }

    private static Answer failed(Exception failure) {
        // The probe's own timeout ends an attempt before the kernel's, so only a refusal has this type.
        return failure instanceof ConnectException ? Answer.REFUSED : Answer.NO_RESPONSE;
    }
}
