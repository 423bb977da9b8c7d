package dev.vedette.sentinel.serve;

import dev.vedette.acl.Acl;
import dev.vedette.acl.AclHost;
import dev.vedette.acl.DenialCounts;
import dev.vedette.commands.CommandTable;
import dev.vedette.sentinel.config.SentinelConfig;
import java.lang.System.Logger;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The state shared by command handlers: connected clients, ACL users, the command table and statistics. */
final class ServerContext {

    /** The counters for INFO stats. */
    static final class Counters {
        final DenialCounts denials = new DenialCounts();
        long connections;
        long rejectedConnections;
        long commands;
        long errorReplies;
        long bytesIn;
    }

    private final CommandTable<SentinelCommand> table = new CommandTable<>();
    private final Counters counters = new Counters();
    private final Map<Long, Client> clients = new LinkedHashMap<>();
    private final Acl acl;

    ServerContext(SentinelConfig config, Logger log) {
        this.acl = new Acl(table, new Host(config, clients.values(), counters.denials), log);
    }

    private record Host(SentinelConfig config, Collection<Client> connected, DenialCounts denials) implements AclHost {
        @Override
        public Collection<Client> clients() {
            return List.copyOf(connected);
        }

        @Override
        public long nowMillis() {
            return System.currentTimeMillis();
        }

        @Override
        public String setting(String directive) {
            return config.show(directive);
        }

        @Override
        public Path resolve(String path) {
            return config.resolve(path);
        }
    }

    CommandTable<SentinelCommand> table() {
        return table;
    }

    Acl acl() {
        return acl;
    }

    Counters counters() {
        return counters;
    }

    int clientCount() {
        return clients.size();
    }

    /** Returns a copy of the connected clients, oldest first. */
    Collection<Client> clients() {
        return List.copyOf(clients.values());
    }

    void add(Client client) {
        clients.put(client.id(), client);
    }

    void remove(Client client) {
        clients.remove(client.id());
    }
}
