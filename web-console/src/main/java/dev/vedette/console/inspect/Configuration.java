package dev.vedette.console.inspect;

import dev.vedette.client.topology.SentinelEntry;
import dev.vedette.console.api.ApiRequest;
import dev.vedette.console.api.Secrets;
import dev.vedette.console.client.Escapes;
import dev.vedette.console.client.Nodes;
import dev.vedette.console.client.ReplyFields;
import dev.vedette.health.view.NodeView;
import dev.vedette.wire.resp.Reply;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Compares a node's settings with the defaults and with its peers. Secrets are compared but never sent to the browser.
 */
public final class Configuration {

    /** Settings that are expected to differ between the servers of a replication group. */
    private static final Set<String> INDIVIDUAL = Set.of(
            "port",
            "cluster-port",
            "cluster-config-file",
            "cluster-announce-ip",
            "cluster-announce-port",
            "cluster-announce-tls-port",
            "cluster-announce-bus-port",
            "cluster-announce-hostname",
            "cluster-announce-human-nodename",
            "cluster-announce-client-ipv4",
            "cluster-announce-client-ipv6",
            "cluster-announce-client-port",
            "cluster-announce-client-tls-port",
            "bind-source-addr",
            "metrics-bind",
            "availability-zone",
            "tls-port",
            "metrics-port",
            "bind",
            "dir",
            "pidfile",
            "logfile",
            "unixsocket",
            "dbfilename",
            "replicaof",
            "replica-announce-ip",
            "replica-announce-port");

    /** Second names that follow no pattern, with the name under which the setting is shown. */
    private static final Map<String, String> ALIASES = Map.of(
            "lua-time-limit",
            "busy-reply-threshold",
            "primaryuser",
            "masteruser",
            "primaryauth",
            "masterauth",
            "commandlog-execution-slower-than",
            "slowlog-log-slower-than",
            "commandlog-slow-execution-max-len",
            "slowlog-max-len",
            "lua-enable-insecure-api",
            "lua-enable-deprecated-api");

    /** Sentinel's per-master settings and their defaults. */
    private static final Map<String, String> SENTINEL_DEFAULTS = Map.of(
            "down-after-milliseconds",
            "30000",
            "failover-timeout",
            "180000",
            "parallel-syncs",
            "1",
            "notification-script",
            "",
            "client-reconfig-script",
            "");

    private final Nodes nodes;
    private final Properties serverDefaults = new Properties();

    public Configuration(Nodes nodes) {
        this.nodes = nodes;
        try (InputStream in = Configuration.class.getResourceAsStream("defaults.properties")) {
            serverDefaults.load(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Compares a server with its group's other servers, or a sentinel with the other sentinels. Unreachable peers are
     * listed separately.
     */
    public Future<JsonObject> compare(ApiRequest request) {
        NodeView node = nodes.get(request.text("node"));
        boolean sentinel = node.role().equals("sentinel");
        List<NodeView> siblings = nodes.familyOf(node.id()).stream()
                .flatMap(family -> (sentinel ? family.sentinels() : family.servers()).stream())
                .filter(sibling -> !sibling.id().equals(node.id()))
                .toList();
        Map<String, Map<String, String>> theirs = new TreeMap<>();
        Future<?> asked = Future.all(siblings.stream()
                .filter(sibling -> !sibling.silent())
                .map(sibling -> read(sibling.id(), sentinel)
                        .onSuccess(settings -> theirs.put(sibling.id(), settings))
                        .otherwiseEmpty())
                .toList());
        return read(node.id(), sentinel)
                .compose(own -> asked.map(all -> new JsonObject()
                        .put("compared", List.copyOf(theirs.keySet()))
                        .put(
                                "unreached",
                                siblings.stream()
                                        .map(NodeView::id)
                                        .filter(id -> !theirs.containsKey(id))
                                        .toList())
                        .put(
                                "settings",
                                own.entrySet().stream()
                                        .filter(setting -> !isAlias(setting.getKey(), own))
                                        .map(setting -> row(setting.getKey(), setting.getValue(), sentinel, theirs))
                                        .toList())));
    }

    private Future<Map<String, String>> read(String id, boolean sentinel) {
        return nodes.with(
                id,
                node -> sentinel
                        ? node.ask("SENTINEL", "MASTERS").map(Configuration::sentinelSettings)
                        : node.ask("CONFIG", "GET", "*").map(reply -> new TreeMap<>(ReplyFields.pairs(reply))));
    }

    /** Returns the settings under keys of the form "setting master-name", as in sentinel.conf. */
    private static Map<String, String> sentinelSettings(Reply masters) {
        Map<String, String> settings = new TreeMap<>();
        for (SentinelEntry master : SentinelEntry.allIn(masters)) {
            Stream.concat(Stream.of("quorum"), SENTINEL_DEFAULTS.keySet().stream())
                    .forEach(name -> settings.put(name + " " + master.text("name"), master.text(name)));
        }
        return settings;
    }

    /** Returns the settings of CONFIG GET that the servers of a group are expected to share. */
    public static Map<String, String> shared(Map<String, String> settings) {
        Map<String, String> shared = new TreeMap<>(settings);
        shared.keySet()
                .removeIf(name -> INDIVIDUAL.contains(name)
                        || name.matches("aclfile|tls-.*-(file|dir)")
                        || isAlias(name, settings));
        return shared;
    }

    /** CONFIG GET lists a renamed setting under both of its names. */
    private static boolean isAlias(String name, Map<String, String> settings) {
        String shown = ALIASES.getOrDefault(
                name,
                name.replace("slave", "replica").replace("ziplist", "listpack").replace('_', '-'));
        return !shown.equals(name) && settings.containsKey(shown);
    }

    private JsonObject row(String name, String value, boolean sentinel, Map<String, Map<String, String>> theirs) {
        String byDefault = sentinel ? SENTINEL_DEFAULTS.get(name.split(" ", 2)[0]) : serverDefaults.getProperty(name);
        JsonObject differing = new JsonObject();
        theirs.forEach((id, settings) -> {
            String other = settings.getOrDefault(name, value);
            if (!other.equals(value)) {
                differing.put(id, shown(name, other));
            }
        });
        return new JsonObject()
                .put("name", Escapes.line(name))
                .put("value", shown(name, value))
                .put("default", byDefault)
                .put("changed", byDefault != null && !byDefault.equals(value))
                .put("drift", !differing.isEmpty() && !INDIVIDUAL.contains(name))
                .put("siblings", differing);
    }

    private static String shown(String name, String value) {
        // A module's settings are named module.setting.
        boolean secret = Secrets.isSecretSetting(name.substring(name.lastIndexOf('.') + 1));
        return secret && !value.isEmpty() ? "••••••" : Escapes.line(value);
    }
}
