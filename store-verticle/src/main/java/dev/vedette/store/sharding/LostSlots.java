package dev.vedette.store.sharding;

import dev.vedette.commands.CommandTable;
import dev.vedette.store.command.BlockedClients;
import dev.vedette.store.command.Command;
import dev.vedette.store.state.client.ClientState;
import dev.vedette.store.state.client.KeyWaits;
import dev.vedette.store.state.session.ByteKey;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.session.Subscriptions;
import dev.vedette.topology.SlotMark;
import dev.vedette.wire.resp.HashSlot;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Releases the clients that wait for slots which this node no longer serves. */
record LostSlots(ClientState clients, CommandTable<Command> commands, BlockedClients blocked, Router router) {
    /** Replies MOVED or CLUSTERDOWN to the clients that are blocked on keys of such slots. */
    void redirectBlockedClients() {
        if (clients.keyWaits.isEmpty()) {
            return;
        }
        for (Session session : List.copyOf(clients.registry.all())) {
            Command command = session.isBlocked() ? commands.declared(session.lastCommand()) : null;
            if (command != null && session.waiting() instanceof KeyWaits.KeyWait wait) {
                String refusal = router.blockedRefusal(
                        session, command, HashSlot.of(wait.keys().getFirst().bytes()));
                if (refusal != null) {
                    blocked.endWait(session, refusal);
                }
            }
        }
    }

    /** Unsubscribes clients from the shard channels of such slots, and notifies them. */
    void endSubscriptions(SlotLayout layout) {
        Map<ByteKey, Set<Session>> channels = clients.pubSub.all(Subscriptions.Kind.SHARD);
        for (ByteKey channel : List.copyOf(channels.keySet())) {
            int slot = HashSlot.of(channel.bytes());
            SlotMark mark = layout.mark(slot);
            if (!layout.owns(slot) && mark == null) {
                for (Session session : List.copyOf(channels.getOrDefault(channel, Set.of()))) {
                    clients.pubSub.endSubscription(session, Subscriptions.Kind.SHARD, channel.bytes());
                }
            }
        }
    }
}
