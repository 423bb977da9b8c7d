package dev.vedette.testkit;

import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespDecoder;
import dev.vedette.wire.resp.RespEncoder;
import dev.vedette.wire.resp.RespFormatException;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The tests' blocking RESP client. Reads time out after {@link Eventually#LIMIT}. Not thread-safe.
 *
 * <p>The static methods send one request on a new connection to a loopback port, and fail on an error reply.
 */
public final class TestClient implements AutoCloseable {

    /** Commands per write in {@link #pipeline}, so that a server never has to buffer all the replies. */
    private static final int PIPELINE_DEPTH = 256;

    private final Socket socket;
    private final RespDecoder decoder = new RespDecoder();

    /** Connects to a loopback port. */
    public TestClient(int port) throws IOException {
        this(new Socket(InetAddress.getLoopbackAddress(), port));
    }

    /** Uses a connected socket, such as a TLS socket. */
    public TestClient(Socket connected) throws IOException {
        socket = connected;
        socket.setSoTimeout((int) Eventually.LIMIT.toMillis());
        socket.setTcpNoDelay(true);
    }

    /** Sends a command and returns its reply, which may be an error. */
    public Reply call(byte[]... command) throws IOException {
        send(command);
        return read();
    }

    /** Sends a command and returns its reply, which may be an error. */
    public Reply call(String... command) throws IOException {
        return call(bytes(command));
    }

    /** Sends commands without waiting for each reply, and returns the replies, which may be errors. */
    public List<Reply> pipeline(List<byte[][]> commands) throws IOException {
        List<Reply> replies = new ArrayList<>();
        while (replies.size() < commands.size()) {
            int end = Math.min(commands.size(), replies.size() + PIPELINE_DEPTH);
            ByteArrayOutputStream request = new ByteArrayOutputStream();
            commands.subList(replies.size(), end).forEach(each -> request.writeBytes(RespEncoder.commandBytes(each)));
            write(request.toByteArray());
            while (replies.size() < end) {
                replies.add(read());
            }
        }
        return replies;
    }

    /** Sends a command, asserts that the reply is not an error, and returns it as text. */
    public String text(String... command) throws IOException {
        return String.valueOf(successful(command).text());
    }

    public static String text(int port, String... command) {
        return String.valueOf(once(port, command).text());
    }

    private Reply successful(String... command) throws IOException {
        Reply reply = call(command);
        if (reply.isError()) {
            throw new AssertionError(String.join(" ", command) + ": " + reply.text());
        }
        return reply;
    }

    /** Sends a command without reading its reply. */
    public void send(byte[]... command) throws IOException {
        write(RespEncoder.commandBytes(command));
    }

    /** Sends a command without reading its reply. */
    public void send(String... command) throws IOException {
        send(bytes(command));
    }

    /** Sends raw bytes. */
    public void write(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    /** Reads the next reply. */
    public Reply read() throws IOException {
        try {
            return decoder.next(socket.getInputStream());
        } catch (RespFormatException invalid) {
            throw new AssertionError(invalid);
        }
    }

    /** Reads until the connection is closed or reset, and returns the bytes as ISO-8859-1 text. */
    public String readToEnd() throws IOException {
        ByteArrayOutputStream rest = new ByteArrayOutputStream();
        try {
            socket.getInputStream().transferTo(rest);
        } catch (SocketException reset) {
            // A server that closes with unread input resets the connection, which may discard its last bytes.
        }
        return rest.toString(StandardCharsets.ISO_8859_1);
    }

    /** Returns the fields of an INFO section. */
    public Map<String, String> info(String section) throws IOException {
        return infoFields(text("INFO", section));
    }

    /** Returns an INFO field, and asserts that it exists. */
    public String info(String section, String field) throws IOException {
        String value = info(section).get(field);
        if (value == null) {
            throw new AssertionError("INFO " + section + " has no field " + field);
        }
        return value;
    }

    public static Map<String, String> info(int port, String section) {
        return infoFields(text(port, "INFO", section));
    }

    private static Map<String, String> infoFields(String text) {
        Map<String, String> fields = new LinkedHashMap<>();
        for (String line : text.split("\r\n")) {
            int colon = line.indexOf(':');
            if (colon > 0) {
                fields.put(line.substring(0, colon), line.substring(colon + 1));
            }
        }
        return fields;
    }

    /** Returns an array reply's elements as text. */
    public static List<String> list(int port, String... command) {
        return texts(once(port, command));
    }

    /** Returns a reply of alternating names and values. */
    public static Map<String, String> fields(int port, String... command) {
        return pairs(once(port, command));
    }

    /** Returns a reply that is an array of {@link #fields}. */
    public static List<Map<String, String>> fieldsOfEach(int port, String... command) {
        return once(port, command).elements().stream().map(TestClient::pairs).toList();
    }

    /** Sends raw text, and returns the raw response up to {@code end} or until the connection is closed. */
    public static String exchange(int port, String request, String end) throws IOException {
        try (TestClient client = new TestClient(port)) {
            client.write(request.getBytes(StandardCharsets.UTF_8));
            InputStream in = new BufferedInputStream(client.socket.getInputStream());
            StringBuilder response = new StringBuilder();
            while (response.indexOf(end, response.length() - end.length()) < 0) {
                int next = in.read();
                if (next < 0) {
                    break;
                }
                response.append((char) next);
            }
            return response.toString();
        }
    }

    private static Reply once(int port, String... command) {
        try (TestClient client = new TestClient(port)) {
            return client.successful(command);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> texts(Reply array) {
        return array.elements().stream()
                .map(each -> String.valueOf(each.text()))
                .toList();
    }

    private static Map<String, String> pairs(Reply array) {
        List<String> flat = texts(array);
        Map<String, String> fields = new LinkedHashMap<>();
        for (int i = 0; i + 1 < flat.size(); i += 2) {
            fields.put(flat.get(i), flat.get(i + 1));
        }
        return fields;
    }

    private static byte[][] bytes(String... command) {
        return Stream.of(command)
                .map(each -> each.getBytes(StandardCharsets.UTF_8))
                .toArray(byte[][]::new);
    }

    /** Half-closes the connection. Replies can still be read. */
    public void endOutput() throws IOException {
        socket.shutdownOutput();
    }

    /** Closes the connection with a TCP reset. */
    public void reset() throws IOException {
        socket.setSoLinger(true, 0);
        socket.close();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
