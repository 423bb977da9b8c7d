package dev.vedette.testkit;

import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespFormatException;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** A redis-server in its own directory, with one connection to it. */
public final class RealRedis implements AutoCloseable {

    private final RunningProgram process;
    private final Path folder;
    private final int port;
    private final TestClient client;

    private RealRedis(RunningProgram process, Path folder, int port) throws IOException {
        this.process = process;
        this.folder = folder;
        this.port = port;
        this.client = new TestClient(port);
    }

    /** Starts a server on the directory's {@code dump.rdb}, if there is one, and waits until it is loaded. */
    public static RealRedis start(Path folder, String... options) throws IOException {
        return startProgram("redis-server", folder, options);
    }

    /** Like {@link #start}, with another server program, such as a newer Redis or Valkey. */
    public static RealRedis startProgram(String program, Path folder, String... options) throws IOException {
        int port = Ports.reserve();
        Path log = Files.writeString(folder.resolve("log"), "");
        RunningProgram process = Program.of(
                        program,
                        "--port",
                        port,
                        "--bind",
                        "127.0.0.1",
                        "--dir",
                        folder,
                        "--save",
                        "",
                        List.of("--enable-debug-command", "local"),
                        List.of(options))
                .start(log, log);
        process.awaitOutput("Ready to accept connections");
        return new RealRedis(process, folder, port);
    }

    /** Opens another connection. */
    public Socket connect() throws IOException {
        return new Socket(InetAddress.getLoopbackAddress(), port);
    }

    /** Waits until the server has replied to all earlier commands on any connection, except those of blocked clients. */
    public void settle() throws IOException, RespFormatException {
        try {
            settle(client);
        } catch (EOFException | SocketException killedByATest) {
            try (TestClient another = new TestClient(port)) {
                settle(another);
            }
        }
    }

    private static void settle(TestClient client) throws IOException {
        // An unknown command gets a reply even during a pause, and MONITOR does not show it. It is sent twice, because
        // Redis writes the replies of one event-loop iteration in any order.
        client.call("settled?");
        client.call("settled?");
    }

    /** Sends a command, asserts that the reply is not an error, and returns it. */
    public Reply command(String... arguments) throws IOException, RespFormatException {
        return command(Arrays.stream(arguments)
                .map(argument -> argument.getBytes(StandardCharsets.UTF_8))
                .toArray(byte[][]::new));
    }

    /** Sends a command, asserts that the reply is not an error, and returns it. */
    public Reply command(byte[]... arguments) throws IOException, RespFormatException {
        Reply reply = client.call(arguments);
        if (reply.isError()) {
            throw new AssertionError(new String(arguments[0], StandardCharsets.UTF_8) + ": " + reply.text());
        }
        return reply;
    }

    public String text(String... arguments) throws IOException, RespFormatException {
        return String.valueOf(command(arguments).text());
    }

    /** Runs SAVE and returns the RDB file's contents. */
    public byte[] save() throws IOException, RespFormatException {
        command("SAVE");
        return Files.readAllBytes(folder.resolve("dump.rdb"));
    }

    public String log() throws IOException {
        return Files.readString(folder.resolve("log"));
    }

    @Override
    public void close() throws IOException {
        client.close();
        process.close();
    }
}
