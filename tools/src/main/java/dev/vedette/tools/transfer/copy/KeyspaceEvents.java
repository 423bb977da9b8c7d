package dev.vedette.tools.transfer.copy;

import dev.vedette.client.Endpoint;
import dev.vedette.socket.Frame;
import dev.vedette.socket.RawConnection;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.Probe;
import dev.vedette.tools.servers.ServerConnections;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A subscription to one server's keyspace notifications of either kind. A thread of its own passes their keys to the receiver. */
final class KeyspaceEvents implements AutoCloseable {

    private static final Pattern CHANNEL = Pattern.compile("(?s)__key(space|event)@(\\d{1,9})__:(.*)");

    private static final Set<String> AUTOMATIC = Set.of("expired", "hexpired", "evicted");

    private final RawConnection connection;
    private volatile boolean lost;

    /** The receiver gets each key, with true if a client has changed it. If the server refuses the subscription, it gets none. */
    KeyspaceEvents(ServerConnections nodes, Endpoint server, BiConsumer<Key, Boolean> receiver) throws ToolException {
        List<String> subscribe = List.of("PSUBSCRIBE", "__key*@*__:*");
        boolean allowed;
        try (Probe probe = nodes.probe(server)) {
            allowed = !probe.query(subscribe).isError();
        }
        connection = nodes.openForSync(server);
        try {
            if (allowed) {
                lost = connection.call(subscribe.toArray(String[]::new)).isError();
                connection.setTimeout(RawConnection.NO_TIMEOUT);
                Thread.ofPlatform().daemon().name("vedette-events").start(() -> receive(receiver));
            }
        } catch (IOException failure) {
            connection.close();
            throw ToolException.failed("cannot subscribe", failure);
        }
    }

    private void receive(BiConsumer<Key, Boolean> receiver) {
        Key expiring = null;
        try {
            while (true) {
                Frame message = connection.reply();
                Matcher channel = CHANNEL.matcher(message.textAt(2));
                if (channel.matches()) {
                    boolean byKey = channel.group(1).equals("space");
                    String key = byKey ? channel.group(3) : message.textAt(3);
                    String event = byKey ? message.textAt(3) : channel.group(3);
                    // The copy's own read of a deleted key is a miss.
                    if (!event.equals("keymiss")) {
                        Key changed = new Key(Integer.parseInt(channel.group(2)), key);
                        // The expiry of a hash's last field is followed by "del".
                        boolean automatic =
                                AUTOMATIC.contains(event) || (event.equals("del") && changed.equals(expiring));
                        expiring = automatic ? changed : null;
                        receiver.accept(changed, !automatic);
                    }
                }
            }
        } catch (IOException closed) {
            lost = true;
        }
    }

    boolean isLost() {
        return lost;
    }

    @Override
    public void close() {
        connection.close();
    }
}
