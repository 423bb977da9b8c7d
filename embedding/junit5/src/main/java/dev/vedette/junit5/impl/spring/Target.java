package dev.vedette.junit5.impl.spring;

import dev.vedette.embedded.VedetteDeployment;
import dev.vedette.embedded.VedetteNode;
import dev.vedette.embedded.impl.RedisUrl;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The addresses, credentials and database with which the application's clients reach the deployment. */
record Target(
        VedetteDeployment deployment,
        VedetteNode master,
        boolean isCluster,
        NodeCredentials login,
        NodeCredentials sentinelLogin,
        int database) {

    static final String PREFIX = "spring.data.redis.";

    /** Keeps the application's database, and its credentials if the deployment accepts them. */
    static Target of(VedetteDeployment deployment, ApplicationSettings settings) {
        Map<String, String> own = deployment.springProperties();
        VedetteNode master = deployment.master();
        boolean cluster = own.containsKey(PREFIX + "cluster.nodes");
        String username = settings.get(PREFIX + "username");
        String password = own.get(PREFIX + "password");
        Optional<RedisUrl> url =
                Optional.ofNullable(settings.get(PREFIX + "url")).flatMap(RedisUrl::parse);
        NodeCredentials login = Stream.of(
                        url.map(parsed -> new NodeCredentials(parsed.username(), parsed.password()))
                                .orElse(NodeCredentials.NONE),
                        new NodeCredentials(username, settings.get(PREFIX + "password")),
                        new NodeCredentials(username, password))
                .filter(candidate -> candidate.isAcceptedBy(master))
                .findFirst()
                .orElse(new NodeCredentials(null, password));
        NodeCredentials sentinelLogin = new NodeCredentials(
                settings.get(PREFIX + "sentinel.username"), settings.get(PREFIX + "sentinel.password"));
        if (deployment.sentinels().stream().limit(1).noneMatch(sentinelLogin::isAcceptedBy)) {
            sentinelLogin = NodeCredentials.NONE;
        }
        int database = cluster ? 0 : configuredDatabase(url, settings);
        if (database != 0
                && login.reply(master, "SELECT", Integer.toString(database))
                        .filter(reply -> reply.text().startsWith("ERR"))
                        .isPresent()) {
            throw new IllegalStateException("The application selects the Redis database " + database
                    + ", which the embedded server does not have. Use @VedetteTest(serverConfig = \"databases "
                    + (database + 1) + "\").");
        }
        return new Target(deployment, master, cluster, login, sentinelLogin, database);
    }

    private static int configuredDatabase(Optional<RedisUrl> url, ApplicationSettings settings) {
        return url.flatMap(RedisUrl::database)
                .or(() -> Optional.ofNullable(settings.get(PREFIX + "database"))
                        .map(number -> Integer.valueOf(number.strip())))
                .orElse(0);
    }

    boolean hasSentinels() {
        return !deployment.sentinels().isEmpty();
    }

    List<VedetteNode> clusterNodes() {
        return isCluster ? deployment.servers() : List.of();
    }

    String url(int selected) {
        return "redis://" + login.userInfo() + master.address() + (selected == 0 || isCluster ? "" : "/" + selected);
    }

    /** Returns whether a {@code host:port} belongs to the deployment. Resolves no host name. */
    boolean contains(String address) {
        return Stream.concat(deployment.servers().stream(), deployment.sentinels().stream())
                .anyMatch(node -> address.equals(node.address()) || address.equals("localhost:" + node.port()));
    }
}
