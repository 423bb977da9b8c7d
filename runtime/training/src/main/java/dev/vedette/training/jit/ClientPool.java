package dev.vedette.training.jit;

import dev.vedette.socket.Frame;
import dev.vedette.socket.RawConnection;
import dev.vedette.syntax.Words;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/** The warm-up's clients of one server. Single commands use the first client. Any error reply throws. */
final class ClientPool implements AutoCloseable {
    private static final int SIZE = 16;

    private final List<RawConnection> clients = new ArrayList<>();

    ClientPool(int port, Duration timeout, String password) throws IOException {
        for (int i = 0; i < SIZE; i++) {
            clients.add(RawConnection.loopback(port, timeout));
        }
        askAll(() -> "AUTH " + password);
    }

    Frame ask(String command) throws IOException {
        return call(arguments(command));
    }

    Frame call(List<String> arguments) throws IOException {
        clients.getFirst().send(arguments);
        return requireSuccess(clients.getFirst().reply());
    }

    void ask(List<String> commands) throws IOException {
        RawConnection client = clients.getFirst();
        client.sendAll(commands.stream().map(ClientPool::arguments).toList());
        for (int i = 0; i < commands.size(); i++) {
            requireSuccess(client.reply());
        }
    }

    void askAll(Supplier<String> command) throws IOException {
        for (RawConnection client : clients) {
            client.send(arguments(command.get()));
        }
        for (RawConnection client : clients) {
            requireSuccess(client.reply());
        }
    }

    private static List<String> arguments(String command) {
        return Objects.requireNonNull(Words.split(command), "unbalanced quotes");
    }

    private static Frame requireSuccess(Frame reply) throws IOException {
        if (reply.isError()) {
            throw new IOException(reply.text());
        }
        return reply;
    }

    @Override
    public void close() {
        clients.forEach(RawConnection::close);
    }
}
