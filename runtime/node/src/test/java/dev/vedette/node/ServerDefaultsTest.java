package dev.vedette.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.vedette.controller.node.DirectoryOwner;
import dev.vedette.store.config.ConfigRewriter;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.topology.Group;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerDefaultsTest {

    @TempDir
    Path directory;

    private Set<String> flagged = Set.of();
    private Durability durability = new Durability(Map.of(), Map.of(), Set.of());

    private ServerConfig start(String... lines) throws Exception {
        Files.write(directory.resolve("redis.conf"), List.of(lines));
        return restart();
    }

    private ServerConfig restart() throws Exception {
        ServerConfig config = ServerConfig.parse(Path.of("redis.conf"), "", directory, false);
        Peers peers = Peers.of(List.of("10.0.0.1", "10.0.0.2", "10.0.0.3"), List.of("10.0.0.2"));
        NodeTls.apply(config);
        durability = Durability.of(config, flagged);
        ServerDefaults.apply(config, peers, List.of("derived"));
        return config;
    }

    @Test
    void onlyAFlagLowersANewGroupsDurability() throws Exception {
        String[] stock = {"requirepass a", "appendonly no", "appendfsync everysec", "write-quorum off"};
        ServerConfig config = start(stock);
        assertEquals(List.of(), config.group().derive(durability.fixed(null, Group.NONE), false));
        config.assign("write-quorum", "majority");
        assertTrue(Durability.guarantee(config).contains("each write is fsynced"));
        assertEquals(3, durability.ignored(config).size());

        flagged = Set.of("appendfsync");
        config = start(stock);
        config.group().derive(durability.fixed(null, Group.NONE), false);
        assertEquals(List.of("yes", "everysec"), List.of(config.show("appendonly"), config.show("appendfsync")));
        assertTrue(Durability.guarantee(config).contains("asynchronously"));
    }

    @Test
    void aHostOfAnEarlierReleaseKeepsItsDurability() throws Exception {
        start("requirepass a", "appendfsync everysec");
        DirectoryOwner former = new DirectoryOwner("", "10.0.0.2", List.of(), Map.of(), false, false);
        assertEquals(Map.of(), durability.fixed(former, Group.NONE));
        assertEquals("everysec", durability.inForce(former, Group.NONE).get("appendfsync"));
    }

    @Test
    void unsettingADirectiveRestoresTheHostsOwnValue() throws Exception {
        ServerConfig config = start("requirepass a", "maxmemory 1mb", "save 10 1");
        Map<String, String> before = config.get(List.of("*"));
        String limits = "client-output-buffer-limit";
        config.group().derive(Map.of("maxmemory", "2mb", "save", "", "hz", "7", limits, "normal 1gb 0 0"), false);
        config.group().derive(Map.of("maxmemory", "3mb", "save", "", limits, "pubsub 1gb 0 0"), false);
        assertEquals(
                List.of("3145728", "", "10"),
                List.of(config.show("maxmemory"), config.show("save"), config.show("hz")));
        assertEquals(0, config.outputLimits().normal().hardBytes());
        assertEquals(List.of(), config.group().derive(Map.of(), false));
        assertEquals(before, config.get(List.of("*")));
        assertFalse(config.isGiven("hz"));
    }

    @Test
    void aPreviewAppliesNothing() throws Exception {
        ServerConfig config = start("requirepass a");
        config.afterChange(() -> fail("applied"), "maxmemory");
        assertEquals(1024, config.group().preview(Map.of("maxmemory", "1kb")).getLong("maxmemory"));
        assertThrows(IllegalArgumentException.class, () -> config.group().preview(Map.of("maxmemory", "plenty")));
        assertEquals(0, config.getLong("maxmemory"));
    }

    @Test
    void replicationUsesThePasswordUnlessItHasAUser() throws Exception {
        assertEquals("new", start("requirepass new", "masterauth old").getString("masterauth"));
        assertEquals(
                "own",
                start("requirepass new", "masteruser r", "masterauth own").getString("masterauth"));
    }

    private String rewrite(ServerConfig config) throws IOException {
        ConfigRewriter.rewrite(config, List.of(), false);
        return Files.readString(directory.resolve("redis.conf"));
    }

    @Test
    void aRewriteCopiesNoIncludedPassword() throws Exception {
        Files.writeString(directory.resolve("private.conf"), "requirepass included");
        ServerConfig config = start("include private.conf");
        assertFalse(rewrite(config).contains("included"));
        config.set(List.of("masteruser", "r"), true, false);
        assertFalse(rewrite(config).contains("included"));
        assertEquals("included", restart().getString("masterauth"));

        config.set(List.of("masterauth", "own"), true, false);
        rewrite(config);
        assertEquals("own", restart().getString("masterauth"));
    }

    @Test
    void aStoredMemberPasswordIsDeletedAndDerivedAgain() throws Exception {
        Path file = directory.resolve("redis.conf");
        ConfigRewriter.deleteWithheld(start("masteruser vedette:member", "masterauth handwritten"));
        assertTrue(Files.readString(file).contains("handwritten"));
        ConfigRewriter.deleteWithheld(
                start("# Generated by CONFIG REWRITE", "masteruser vedette:member", "masterauth former"));
        assertEquals(
                "# Generated by CONFIG REWRITE\nmasteruser vedette:member",
                Files.readString(file).strip());
        assertEquals("derived", restart().getString("masterauth"));
    }

    @Test
    void aRewriteKeepsTheHostsOwnValueOfAGroupsDirective() throws Exception {
        ServerConfig config = start("requirepass a", "maxmemory 1mb");
        config.group().derive(Map.of("maxmemory", "2mb"), false);
        assertTrue(rewrite(config).contains("maxmemory 1mb"));
        config.set(List.of("maxmemory", "3mb"), true, false);
        assertTrue(rewrite(config).contains("maxmemory 3mb"));
    }

    @Test
    void aPasswordNeedsAProtectedBusExceptOnLoopback() throws Exception {
        Peers remote = Peers.of(List.of("10.0.0.1", "10.0.0.2", "10.0.0.3"), List.of("10.0.0.2"));
        Peers local = Peers.of(List.of("127.0.0.1", "127.0.0.2", "127.0.0.3"), List.of("127.0.0.2"));
        assertThrows(IOException.class, () -> ServerDefaults.requireProtectedBus(start("requirepass a"), remote));
        ServerDefaults.requireProtectedBus(start("requirepass a"), local);
        ServerDefaults.requireProtectedBus(start("protected-mode no"), remote);
    }

    /** Otherwise the restart would load the outdated AOF. */
    @Test
    void aRewriteKeepsValuesThatAreOnlyTheServersDefaults() throws Exception {
        ServerConfig config = start("requirepass a");
        config.set(List.of("appendonly", "no"), true, false);
        ConfigRewriter.rewrite(config, List.of(), false);
        assertFalse(restart().getBool("appendonly"));
    }

    private static final String CERTIFICATE = "tls-cert-file c\ntls-key-file k\ntls-ca-cert-file ca";

    private static String tlsOf(ServerConfig config) {
        return Stream.of("port", "tls-port", "tls-replication", "tls-auth-clients")
                .map(config::show)
                .collect(Collectors.joining(" "));
    }

    @Test
    void aCertificateTurnsTlsOnAlsoAfterARewrite() throws Exception {
        ServerConfig config = start("requirepass a", "port 7000", CERTIFICATE);
        assertEquals("0 7000 yes no", tlsOf(config));
        assertFalse(rewrite(config).contains("tls-port"));
        assertEquals("0 7000 yes no", tlsOf(restart()));
        assertTrue(NodeTls.isAutomatic(restart()));
        assertEquals("0 6379 yes yes", tlsOf(start("protected-mode no", CERTIFICATE)));
        assertEquals("0 6379 yes yes", tlsOf(start("requirepass a", "tls-auth-clients yes", CERTIFICATE)));
        assertThrows(IOException.class, () -> start("requirepass a", "tls-cert-file c", "tls-key-file k"));
    }

    @Test
    void aTlsPortLeavesEachChoiceToTheConfiguration() throws Exception {
        assertEquals("6379 6380 no yes", tlsOf(start("requirepass a", "tls-port 6380", CERTIFICATE)));
        assertEquals("6379 0 no yes", tlsOf(start("requirepass a", "tls-port 0", CERTIFICATE)));
        ServerConfig config = start("requirepass a", "port 0", "tls-port 6379", CERTIFICATE);
        assertEquals("0 6379 yes yes", tlsOf(config));
        assertFalse(NodeTls.isAutomatic(config));
    }

    @Test
    void settingsThatWouldIsolateTheNodeAreRefused() throws Exception {
        assertThrows(IOException.class, () -> start("protected-mode yes"));
        assertThrows(IOException.class, () -> start("protected-mode no", "cluster-enabled yes"));
        assertThrows(IOException.class, () -> start("protected-mode no", "port 0"));
        assertTrue(start("protected-mode no", "port 0", "tls-port 1").getBool("tls-replication"));
    }
}
