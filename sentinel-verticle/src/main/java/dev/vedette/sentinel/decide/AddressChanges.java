package dev.vedette.sentinel.decide;

import dev.vedette.sentinel.decide.Effect.Level;

/** Moves a node to the new IP of its host name. The node keeps its state, and the next tick reconnects. */
final class AddressChanges {

    private AddressChanges() {}

    static void moved(StepContext t, Event.HostMoved event) {
        Master master = t.master(event.link().master());
        DataNode node = master == null ? null : master.nodeAt(event.link().address());
        if (master != null && node != null) {
            t.put(move(t, master, node, event.moved()));
        }
    }

    /** Handles a replica in the master's INFO. Working connections stay, because a name can have several IPs. */
    static Master listed(StepContext t, Master master, Address address) {
        DataNode node = master.nodeNamed(address);
        if (node == null || (node.link().connected() && !node.health().down())) {
            return master;
        }
        return move(t, master, node, address);
    }

    /** Handles the master of a new configuration. If another name had its IP, that name is resolved again. */
    static Master announced(StepContext t, Master before, Address address) {
        DataNode node = before.nodeNamed(address);
        if (node == null || node.address().equals(address)) {
            return before;
        }
        Master master = before;
        DataNode other = master.nodeAt(address);
        if (other != null) {
            master = move(t, master, other, Address.of(other.address().host(), address.port()));
        }
        return move(t, master, node, address);
    }

    private static Master move(StepContext t, Master master, DataNode node, Address to) {
        if (master.nodeAt(to) != null) {
            // Two nodes that have swapped IPs would wait for each other, so this one gives up its outdated IP first.
            Address unresolved = Address.of(node.address().host(), to.port());
            boolean outdated = !to.equals(node.address()) && master.nodeAt(unresolved) == null;
            return outdated ? move(t, master, node, unresolved) : master;
        }
        Link closed = Probing.closeBoth(t, node.link(), master.linkTo(node.address()));
        DataNode there = node.with(closed).at(to);
        Replica replica = master.replicas().get(node.address());
        String name = replica == null ? t.name(master) : t.name(master, replica);
        t.report(Level.NOTICE, "+address-change", master, name + " #now " + to);
        t.save();
        return replica == null ? master.with(there) : master.replacing(replica, replica.with(there));
    }
}
