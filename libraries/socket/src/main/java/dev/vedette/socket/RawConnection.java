package dev.vedette.socket;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketOption;
import java.net.SocketTimeoutException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;

/**
 * A blocking connection to a server or sentinel. It sends nothing of its own. Commands, credentials and replies have one byte per char.
 *
 * <p>A timeout applies to each step of connecting and to each read, and throws {@link SocketTimeoutException}. Not thread-safe,
 * except that a second thread may send on a TCP connection, or close it, while the first one reads.
 */
public final class RawConnection implements AutoCloseable {

    public static final Duration NO_TIMEOUT = Duration.ZERO;

    /** The client side of a TLS handshake. */
    @FunctionalInterface
    public interface Tls {
        /** Runs the handshake and returns the encrypted socket. */
        Socket handshake(Socket plain, String host) throws IOException;
    }

    /** The server has rejected the credentials. */
    public static final class LoginException extends IOException {
        private static final long serialVersionUID = 1L;

        private LoginException(String error) {
            super("authentication failed: " + error);
        }
    }

    /** The default of {@code tcp-keepalive}. The kernel would wait two hours before it notices that a silent server has gone. */
    private static final Map<SocketOption<Integer>, Integer> KEEPALIVE = Map.of(
            ExtendedSocketOptions.TCP_KEEPIDLE, 300,
            ExtendedSocketOptions.TCP_KEEPINTERVAL, 100,
            ExtendedSocketOptions.TCP_KEEPCOUNT, 3);

    private final String address;
    private final SocketChannel channel;
    private final SocketInput in;
    private final OutputStream out;
    private long replyBytesMax = Long.MAX_VALUE;
    private String earlyEndHint = "";

    private RawConnection(String address, SocketChannel channel, @Nullable Socket tcp, Duration timeout)
            throws IOException {
        this.address = address;
        this.channel = channel;
        in = new SocketInput(channel, tcp);
        in.setTimeout(timeout);
        out = tcp == null ? Channels.newOutputStream(channel) : tcp.getOutputStream();
    }

    /** Resolves the host and connects to the first of its addresses that accepts. If none does, throws the first failure. */
    public static RawConnection open(String host, int port, @Nullable Tls tls, Duration timeout) throws IOException {
        List<IOException> failures = new ArrayList<>();
        for (InetAddress address : resolve(host, timeout)) {
            SocketChannel channel;
            try {
                channel = connect(address, port, timeout);
            } catch (IOException failure) {
                failures.add(failure);
                continue;
            }
            try {
                Socket socket = tls == null ? channel.socket() : tls.handshake(channel.socket(), host);
                return new RawConnection(
                        (host.contains(":") ? "[" + host + "]" : host) + ":" + port, channel, socket, timeout);
            } catch (IOException failure) {
                channel.close();
                throw failure;
            }
        }
        throw failures.get(0);
    }

    public static RawConnection loopback(int port, Duration timeout) throws IOException {
        SocketChannel channel = connect(InetAddress.getLoopbackAddress(), port, timeout);
        return new RawConnection("localhost:" + port, channel, channel.socket(), timeout);
    }

    public static RawConnection unix(Path socket, Duration timeout) throws IOException {
        SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
        return new RawConnection(socket.toString(), channel, null, timeout);
    }

    /** Uses a thread, because the system's resolver takes no timeout. */
    private static InetAddress[] resolve(String host, Duration timeout) throws IOException {
        FutureTask<InetAddress[]> lookup = new FutureTask<>(() -> InetAddress.getAllByName(host));
        Thread resolver = new Thread(lookup, "vedette-resolver");
        resolver.setDaemon(true);
        resolver.start();
        try {
            return timeout.isZero() ? lookup.get() : lookup.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException failure) {
            throw failure.getCause() instanceof IOException unknown ? unknown : new IOException(failure);
        } catch (TimeoutException late) {
            throw new SocketTimeoutException("the lookup of " + host + " timed out");
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    private static SocketChannel connect(InetAddress address, int port, Duration timeout) throws IOException {
        SocketChannel channel = SocketChannel.open();
        try {
            Socket socket = channel.socket();
            socket.setTcpNoDelay(true);
            socket.setKeepAlive(true);
            for (Map.Entry<SocketOption<Integer>, Integer> option : KEEPALIVE.entrySet()) {
                if (channel.supportedOptions().contains(option.getKey())) {
                    channel.setOption(option.getKey(), option.getValue());
                }
            }
            socket.setSoTimeout(SocketInput.millis(timeout));
            socket.connect(new InetSocketAddress(address, port), SocketInput.millis(timeout));
            return channel;
        } catch (IOException | IllegalArgumentException failure) {
            channel.close();
            throw failure instanceof IOException refused ? refused : new IOException(failure.getMessage(), failure);
        }
    }

    /** Returns HOST:PORT, or the path of the Unix socket. */
    public String address() {
        return address;
    }

    /** Returns the channel of an unencrypted connection, for a caller that continues with a selector. */
    public SocketChannel channel() {
        return channel;
    }

    public void setTimeout(Duration timeout) {
        in.setTimeout(timeout);
    }

    /** Limits the encoded size of each reply. By default there is no limit. */
    public void limitReplies(long bytes) {
        replyBytesMax = bytes;
    }

    /** Sets the text that is appended to a failure other than a timeout, until the first reply has arrived. */
    public void explainEarlyEnd(String hint) {
        earlyEndHint = hint;
    }

    private IOException explained(IOException failure) {
        return earlyEndHint.isEmpty() || failure instanceof InterruptedIOException
                ? failure
                : new IOException(failure.getMessage() + earlyEndHint, failure);
    }

    /**
     * Sends AUTH, unless both arguments are null. Closes the connection if that fails.
     *
     * @throws LoginException if the server rejects the credentials
     */
    public void login(@Nullable String user, @Nullable String password) throws IOException {
        if (user == null && password == null) {
            return;
        }
        String secret = Objects.requireNonNullElse(password, "");
        try {
            Frame reply = user == null ? call("AUTH", secret) : call("AUTH", user, secret);
            if (reply.isError()) {
                // A server on which AUTH is renamed quotes the password in its "unknown command" error.
                throw new LoginException(reply.text().replaceFirst("(?s), with args beginning with.*", ""));
            }
        } catch (IOException failure) {
            close();
            throw failure;
        }
    }

    /** Sends a command and returns the next reply, which may be an error. */
    public Frame call(String... command) throws IOException {
        send(List.of(command));
        return reply();
    }

    public void send(List<String> command) throws IOException {
        sendAll(List.of(command));
    }

    /** Sends the commands in one write. */
    public void sendAll(List<List<String>> commands) throws IOException {
        StringBuilder encoded = new StringBuilder();
        for (List<String> command : commands) {
            encoded.append('*').append(command.size()).append("\r\n");
            for (String argument : command) {
                encoded.append('$').append(argument.length()).append("\r\n");
                encoded.append(argument).append("\r\n");
            }
        }
        write(encoded.toString());
    }

    /** Sends the bytes unchanged. */
    public void write(String bytes) throws IOException {
        out.write(bytes.getBytes(ISO_8859_1));
    }

    /** Returns the next reply, which may be an error. Skips the newlines that a master sends as keepalives. */
    public Frame reply() throws IOException {
        while (skipKeepalive()) {
            // Each keepalive restarts the timeout.
        }
        in.allow(replyBytesMax);
        try {
            Frame reply = Frame.read(in);
            earlyEndHint = "";
            return reply;
        } catch (IOException failure) {
            throw explained(failure);
        }
    }

    /** Waits for the next byte. If it is a keepalive newline, consumes it and returns true. */
    public boolean skipKeepalive() throws IOException {
        ByteBuffer next;
        try {
            next = in.filled();
        } catch (IOException failure) {
            throw explained(failure);
        }
        if (next.get(next.position()) != '\n') {
            return false;
        }
        next.get();
        return true;
    }

    /** Returns at least one of the bytes that follow the last reply. Throws at the end of the stream. */
    public byte[] read() throws IOException {
        ByteBuffer received = in.filled();
        byte[] bytes = new byte[received.remaining()];
        received.get(bytes);
        return bytes;
    }

    /** Returns whether input arrives within the time limit. Throws at the end of the stream. */
    public boolean awaitInput(Duration limit) throws IOException {
        return in.await(limit);
    }

    /** Throws if the server has closed the connection, even behind unread input. Waits up to {@code limit} for each read. */
    public void checkOpen(Duration limit) throws IOException {
        while (in.readAhead(limit)) {
            // The input stays in the buffer.
        }
    }

    /** Closes the socket at once. It sends no TLS close_notify, which could block on an unresponsive server. */
    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException ignored) {
            // The file descriptor is released even then.
        }
    }
}
