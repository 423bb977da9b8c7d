package dev.vedette.console.settings;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The settings of a node's console. Its credentials for the servers follow the node's. */
public record HostedSettings(ConsoleSettings given, HostNode node) implements ConsoleSettings {

    @Override
    public NodeLogins logins() {
        NodeLogin login = node.login();
        return login == null ? given.logins() : new Everywhere(login);
    }

    private record Everywhere(NodeLogin servers) implements NodeLogins {

        @Override
        public NodeLogin sentinels() {
            return servers;
        }

        @Override
        public Map<String, NodeLogin> nodes() {
            return Map.of();
        }

        @Override
        public List<NodeLogin> at(String address) {
            return List.of(servers);
        }
    }

    @Override
    public String host() {
        return given.host();
    }

    @Override
    public int port() {
        return given.port();
    }

    @Override
    public boolean readOnly() {
        return given.readOnly();
    }

    @Override
    public List<String> nodes() {
        return given.nodes();
    }

    @Override
    public List<String> sentinels() {
        return given.sentinels();
    }

    @Override
    public List<String> allowedHosts() {
        return given.allowedHosts();
    }

    @Override
    public int pollMillis() {
        return given.pollMillis();
    }

    @Override
    public int commandTimeoutMillis() {
        return given.commandTimeoutMillis();
    }

    @Override
    public AccessSettings access() {
        return given.access();
    }

    @Override
    public List<String> webhooks() {
        return given.webhooks();
    }

    @Override
    public List<Path> outboundCaFiles() {
        return given.outboundCaFiles();
    }

    @Override
    public boolean needsLogin() {
        return given.needsLogin();
    }

    @Override
    public @Nullable Path usersFile() {
        return given.usersFile();
    }

    @Override
    public @Nullable Path besideHistory(String name) {
        return given.besideHistory(name);
    }
}
