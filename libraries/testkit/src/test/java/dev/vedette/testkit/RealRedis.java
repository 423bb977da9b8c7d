package dev.vedette.testkit;

import dev.vedette.wire.resp.Reply;
import dev.vedette.wire.resp.RespDecoder;
import dev.vedette.wire.resp.RespEncoder;
import dev.vedette.wire.resp.RespFormatException;
import io.vertx.core.buffer.Buffer;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A redis-server of its own, in a folder of its own, with one connection to it. */
public final class RealRedis implements AutoCloseable {

    private final Process process;
    private final Path folder;
    private final Socket socket;
    private final RespDecoder decoder = new RespDecoder();

    private RealRedis(Process process, Path folder, Socket socket) {
        this.process = process;
        this.folder = folder;
        this.socket = socket;
    }

    /** Starts a server on the folder's {@code dump.rdb}, if there is one, and waits until it has loaded it. */
    public static RealRedis start(Path folder, String... options) throws IOException {
        int port = Ports.reserve();
        List<String> command = new ArrayList<>(List.of(
                "redis-server",
                "--port",
                String.valueOf(port),
                "--bind",
                "127.0.0.1",
                "--dir",
                folder.toString(),
                "--save",
                "",
                "--enable-debug-command",
                "local"));
        command.addAll(List.of(options));
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
        Eventually.match(
                "redis-server has started",
                () -> {
                    boolean running = process.isAlive();
                    String log = Files.readString(folder.resolve("log"));
                    if (!running) {
                        throw new Eventually.Hopeless("it has ended:\n" + log);
                    }
                    return log;
                },
                log -> log.contains("Ready to accept connections"));
        return new RealRedis(process, folder, new Socket(InetAddress.getLoopbackAddress(), port));
    }

    /** Another connection to it, to speak by hand. */
    public Socket connect() throws IOException {
        return new Socket(InetAddress.getLoopbackAddress(), socket.getPort());
    }

    /** Returns when it has answered all that was sent to it on any connection before, but for clients that wait. */
    public void settle() throws IOException, RespFormatException {
        try {
            settle(socket, decoder);
        } catch (EOFException | SocketException killedByATest) {
            try (Socket another = connect()) {
                settle(another, new RespDecoder());
            }
        }
    }

    private static void settle(Socket asking, RespDecoder answers) throws IOException, RespFormatException {
        // What is no command is answered during a pause as well, and no MONITOR shows it.
        byte[] question = RespEncoder.commandBytes("settled?".getBytes(StandardCharsets.US_ASCII));
        // The replies of one turn of its loop leave in no order, those of the turn before have left.
        for (int turn = 0; turn < 2; turn++) {
            asking.getOutputStream().write(question);
            answers.next(asking.getInputStream());
        }
    }

    /** Sends a command; its reply, an error reply being a failure. */
    public Reply command(String... arguments) throws IOException, RespFormatException {
        return command(Arrays.stream(arguments)
                .map(argument -> argument.getBytes(StandardCharsets.UTF_8))
                .toArray(byte[][]::new));
    }

    /** Sends a command; its reply, an error reply being a failure. */
    public Reply command(byte[]... arguments) throws IOException, RespFormatException {
        socket.getOutputStream().write(RespEncoder.commandBytes(arguments));
        byte[] chunk = new byte[64 * 1024];
        while (true) {
            Reply reply = decoder.next();
            if (reply != null) {
                if (reply instanceof Reply.Error(String text)) {
                    throw new AssertionError(new String(arguments[0], StandardCharsets.UTF_8) + ": " + text);
                }
                return reply;
            }
            int got = socket.getInputStream().read(chunk);
            if (got < 0) {
                throw new AssertionError("the server closed: " + Files.readString(folder.resolve("log")));
            }
            decoder.feed(Buffer.buffer(Arrays.copyOf(chunk, got)));
        }
    }

    public String text(String... arguments) throws IOException, RespFormatException {
        return String.valueOf(command(arguments).text());
    }

    /** What SAVE writes. */
    public byte[] save() throws IOException, RespFormatException {
        command("SAVE");
        return Files.readAllBytes(folder.resolve("dump.rdb"));
    }

    public String log() throws IOException {
        return Files.readString(folder.resolve("log"));
    }

    @Override
    public void close() throws IOException {
        socket.close();
        process.destroy();
        try {
            if (!process.waitFor(20, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException interrupted) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
