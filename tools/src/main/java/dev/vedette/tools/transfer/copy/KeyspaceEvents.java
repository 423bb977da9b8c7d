package dev.vedette.tools.transfer.copy;

import dev.vedette.socket.Frame;
import dev.vedette.socket.RawConnection;
import dev.vedette.tools.backup.Probe;
import dev.vedette.tools.backup.ToolException;
import dev.vedette.tools.nodes.NodeAddress;
import dev.vedette.tools.nodes.NodeConnections;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A subscription to one node's keyspace notifications of either kind. A thread of its own passes their keys to the receiver. */
final class KeyspaceEvents implements AutoCloseable {

    private static final Pattern CHANNEL = Pattern.compile("(?s)__key(space|event)@(\\d{1,9})__:(.*)");

    private final RawConnection connection;
    private volatile boolean lost;

    /** If the node refuses the subscription, the receiver gets no keys. */
    KeyspaceEvents(NodeConnections nodes, NodeAddress node, Consumer<Key> receiver) throws ToolException {
        List<String> subscribe = List.of("PSUBSCRIBE", "__key*@*__:*");
        boolean allowed;
        try (Probe probe = nodes.probe(node)) {
            allowed = !probe.query(subscribe).isError();
        }
        connection = nodes.openForSync(node);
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

    private void receive(Consumer<Key> receiver) {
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
                        receiver.accept(new Key(Integer.parseInt(channel.group(2)), key));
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
