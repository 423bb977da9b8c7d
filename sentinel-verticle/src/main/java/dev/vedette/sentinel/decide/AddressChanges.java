package dev.vedette.sentinel.decide;

import dev.vedette.sentinel.decide.Effect.Level;

/** Moves a server to the new IP of its host name. The server keeps its state, and the next tick reconnects. */
final class AddressChanges {

    private AddressChanges() {}

    static void moved(StepContext t, Event.HostMoved event) {
        Master master = t.master(event.link().master());
        MonitoredServer server =
                master == null ? null : master.nodeAt(event.link().address());
        if (master != null && server != null) {
            t.put(move(t, master, server, event.moved()));
        }
    }

    /** Handles a replica in the master's INFO. Working connections stay, because a name can have several IPs. */
    static Master listed(StepContext t, Master master, Address address) {
        MonitoredServer server = master.nodeNamed(address);
        if (server == null || (server.link().connected() && !server.health().down())) {
            return master;
        }
        return move(t, master, server, address);
    }

    /** Handles the master of a new configuration. If another name had its IP, that name is resolved again. */
    static Master announced(StepContext t, Master before, Address address) {
        MonitoredServer server = before.nodeNamed(address);
        if (server == null || server.address().equals(address)) {
            return before;
        }
        Master master = before;
        MonitoredServer other = master.nodeAt(address);
        if (other != null) {
            master = move(t, master, other, Address.of(other.address().host(), address.port()));
        }
        return move(t, master, server, address);
    }

    private static Master move(StepContext t, Master master, MonitoredServer server, Address to) {
        if (master.nodeAt(to) != null) {
            // Two servers that have swapped IPs would wait for each other, so this one gives up its outdated IP first.
            Address unresolved = Address.of(server.address().host(), to.port());
            boolean outdated = !to.equals(server.address()) && master.nodeAt(unresolved) == null;
            return outdated ? move(t, master, server, unresolved) : master;
        }
        Link closed = Probing.closeBoth(t, server.link(), master.linkTo(server.address()));
        MonitoredServer there = server.with(closed).at(to);
        Replica replica = master.replicas().get(server.address());
        String name = replica == null ? t.name(master) : t.name(master, replica);
        t.report(Level.NOTICE, "+address-change", master, name + " #now " + to);
        t.save();
        return replica == null ? master.with(there) : master.replacing(replica, replica.with(there));
    }
}
