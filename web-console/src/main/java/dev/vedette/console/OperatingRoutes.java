package dev.vedette.console;

import dev.vedette.console.api.Api;
import dev.vedette.console.api.Role;
import dev.vedette.console.client.Nodes;
import dev.vedette.console.inspect.Configuration;
import dev.vedette.console.inspect.Delays;
import dev.vedette.console.inspect.NodeClients;
import dev.vedette.console.keys.ConsumerGroups;
import dev.vedette.console.keys.Edits;
import dev.vedette.console.keys.KeyScans;
import dev.vedette.console.keys.Values;
import dev.vedette.console.observe.DeploymentState;
import dev.vedette.console.operate.Operations;
import dev.vedette.console.search.Indexes;
import dev.vedette.console.traffic.Traffic;
import io.vertx.core.Vertx;
import java.util.function.Predicate;

/**
 * Mounts the API routes for node details, operations, keys and search. Reads also use POST, because a key may be too
 * long for a URL.
 */
final class OperatingRoutes {

    /** Large enough for an element's name and value with every byte escaped. */
    private static final int EDIT_BYTES_MAX = 1 << 20;

    private OperatingRoutes() {}

    static void mount(Api api, Vertx vertx, Nodes nodes, DeploymentState cluster, Predicate<String> isProbe) {

        NodeClients clients = new NodeClients(nodes);
        Delays delays = new Delays(nodes);
        api.post("/api/node/clients", Role.VIEWER, clients::list);
        api.change("/api/node/clients/kill", Role.OPERATOR, clients::kill);
        api.post("/api/node/slowlog", Role.VIEWER, delays::slowLog);
        api.post("/api/node/latency", Role.VIEWER, delays::latency);
        api.post("/api/node/config", Role.VIEWER, new Configuration(nodes)::compare);

        Operations operations = new Operations(
                vertx,
                nodes,
                (id, millis) -> cluster.paused(id, millis, System.currentTimeMillis()),
                (master, user) -> cluster.failoverRequested(master, user, System.currentTimeMillis()));
        api.post("/api/operations/rehearse", Role.OPERATOR, operations::dryRun);
        api.change("/api/operations/run", Role.OPERATOR, operations::run);

        KeyScans keyspace = new KeyScans(nodes);
        api.post("/api/keys/usage", Role.VIEWER, keyspace::measure);
        api.post("/api/keys/browse", Role.OPERATOR, keyspace::browse);
        api.post("/api/keys/owner", Role.OPERATOR, keyspace::owner);
        api.post("/api/keys/value", Role.OPERATOR, request -> Values.read(nodes, request));
        api.post("/api/keys/groups", Role.OPERATOR, request -> ConsumerGroups.read(nodes, request));
        Edits edits = new Edits(nodes);
        api.change("/api/keys/edit", Role.OPERATOR, EDIT_BYTES_MAX, edits::apply);
        api.change("/api/keys/delete", Role.OPERATOR, EDIT_BYTES_MAX, edits::deleteAll);

        Indexes indexes = new Indexes(nodes);
        api.post("/api/search/indexes", Role.OPERATOR, indexes::list);
        api.post("/api/search/query", Role.OPERATOR, indexes::query);

        Traffic traffic = new Traffic(vertx, nodes, isProbe);
        api.post("/api/keys/hottest", Role.OPERATOR, traffic::hottest);
        api.post("/api/traffic/monitor", Role.OPERATOR, traffic::monitor);
        api.post("/api/traffic/subscribe", Role.OPERATOR, traffic::subscribe);
        api.change("/api/traffic/publish", Role.OPERATOR, traffic::publish);
    }
}
