package dev.vedette.store.family.persistence;

import dev.vedette.store.state.client.ClientRegistry;
import dev.vedette.store.state.session.Session;
import java.util.ArrayList;
import java.util.List;

/** The writers whose replies a shutdown waits for: those held by the reply gate, and those that the socket has not accepted. */
final class UnsentReplies {

    private record Writer(Session client, long replyBytes) {}

    private final ClientRegistry registry;
    private final List<Writer> writers = new ArrayList<>();

    UnsentReplies(ClientRegistry registry) {
        this.registry = registry;
    }

    /** Records the replies written so far. Later ones do not count, because reads continue during a shutdown. */
    void record() {
        writers.clear();
        for (Session client : registry.all()) {
            if (client.kind() == Session.Kind.NORMAL && client.traffic.hasWritten()) {
                writers.add(new Writer(client, client.replies().position()));
            }
        }
    }

    boolean areSent() {
        writers.removeIf(writer -> registry.get(writer.client.id()) == null
                || writer.client.replies().output().takenBytes()
                                - writer.client.connection().pendingOutputBytes()
                        >= writer.replyBytes);
        return writers.isEmpty();
    }
}
