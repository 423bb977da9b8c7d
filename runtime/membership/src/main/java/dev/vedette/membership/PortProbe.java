package dev.vedette.membership;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Probes many ports concurrently for Hazelcast members. Hazelcast itself probes sequentially and waits five seconds for
 * each unresponsive port.
 */
final class PortProbe {

    /** The result of probing a port. */
    enum Answer {
        /** The peer is a Hazelcast member, and it shares this process's cluster secret, or neither has one. */
        MEMBER,
        /** The peer is a Hazelcast member, but {@link MemberAdmission} has failed. */
        FOREIGN,
        /** The peer accepted the connection but did not send Hazelcast's header. */
        OPEN,
        /** The host is up, but nothing listens on the port. */
        REFUSED,
        /** The connection attempt timed out, or failed without being refused. */
        NO_RESPONSE
    }

    /** Maximum number of concurrent connections. */
    private static final int AT_ONCE_MAX = 256;

    private final Selector selector;
    private final Deque<InetSocketAddress> waiting;
    private final Map<InetSocketAddress, Answer> answers = new HashMap<>();
    private final @Nullable MemberAdmission admission;
    private final List<SelectionKey> greeted = new ArrayList<>();
    private final long timeoutNanos;

    private static final class Attempt {
        final InetSocketAddress address;
        final long deadlineNanos;
        final byte[] header = new byte[MemberAdmission.GREETING.length];
        final ByteBuffer received = ByteBuffer.wrap(header);
        Answer soFar = Answer.NO_RESPONSE;

        Attempt(InetSocketAddress address, long deadlineNanos) {
            this.address = address;
            this.deadlineNanos = deadlineNanos;
        }
    }

    private PortProbe(
            Selector selector,
            Collection<InetSocketAddress> addresses,
            @Nullable MemberAdmission admission,
            Duration timeout) {
        this.selector = selector;
        this.admission = admission;
        this.waiting = new ArrayDeque<>(addresses);
        this.timeoutNanos = timeout.toNanos();
    }

    /**
     * Probes all addresses. Blocks for {@code timeout} and the members' handshakes, unless more than 256 are unresponsive.
     *
     * @param timeout the time allowed per address for connecting and exchanging headers
     */
    static Map<InetSocketAddress, Answer> probe(
            Collection<InetSocketAddress> addresses, MemberAdmission admission, Duration timeout) throws IOException {
        return run(addresses, admission, timeout);
    }

    /**
     * Like {@link #probe}, but sends nothing. A port that accepts the connection is reported as {@link Answer#OPEN}.
     */
    static Map<InetSocketAddress, Answer> connect(Collection<InetSocketAddress> addresses, Duration timeout)
            throws IOException {
        return run(addresses, null, timeout);
    }

    private static Map<InetSocketAddress, Answer> run(
            Collection<InetSocketAddress> addresses, @Nullable MemberAdmission admission, Duration timeout)
            throws IOException {
        if (addresses.isEmpty()) {
            return Map.of();
        }
        try (Selector selector = Selector.open()) {
            return new PortProbe(selector, addresses, admission, timeout).run();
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
            greeted.forEach(key -> finish(key, admit(key)));
            greeted.clear();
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
        if (admission == null) {
            finish(key, Answer.OPEN);
            return;
        }
        ((Attempt) key.attachment()).soFar = Answer.OPEN;
        ((SocketChannel) key.channel()).write(ByteBuffer.wrap(MemberAdmission.GREETING));
        key.interestOps(SelectionKey.OP_READ);
    }

    private void listen(SelectionKey key) throws IOException {
        Attempt attempt = (Attempt) key.attachment();
        int read = ((SocketChannel) key.channel()).read(attempt.received);
        if (read < 0) {
            finish(key, Answer.OPEN);
        } else if (!attempt.received.hasRemaining()) {
            if (Arrays.equals(attempt.header, MemberAdmission.GREETING)
                    || Arrays.equals(attempt.header, MemberAdmission.CHALLENGE)) {
                key.cancel();
                greeted.add(key);
            } else {
                finish(key, Answer.OPEN);
            }
        }
    }

    /** Blocks for one round trip to a member that has just responded. */
    private Answer admit(SelectionKey deregistered) {
        SocketChannel channel = (SocketChannel) deregistered.channel();
        try {
            channel.configureBlocking(true);
            Objects.requireNonNull(admission).answer(channel.socket(), ((Attempt) deregistered.attachment()).header);
            return Answer.MEMBER;
        } catch (MemberAdmission.RefusedException refused) {
            return Answer.FOREIGN;
        } catch (IOException interrupted) {
            return Answer.OPEN;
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
