package dev.vedette.launcher.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.hazelcast.config.Config;
import com.hazelcast.config.XmlConfigBuilder;
import dev.vedette.config.Directive;
import dev.vedette.config.Directives;
import dev.vedette.sentinel.config.SentinelConfigReader;
import dev.vedette.store.config.MissingFeatures;
import dev.vedette.store.config.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files in conf/ and cluster.xml are valid, including their commented-out examples. */
class ShippedFilesTest {

    /** Examples that cannot be enabled: the scripts must exist, and aclfile excludes user lines. */
    private static final Set<String> NOT_EVERYWHERE = Set.of(
            "#sentinel notification-script mymaster /usr/local/bin/notify-operator",
            "#sentinel client-reconfig-script mymaster /usr/local/bin/reconfigure-clients",
            "#aclfile users.acl");

    @TempDir
    Path directory;

    private static List<String> lines(String name) throws IOException {
        return Files.readAllLines(Path.of("..", "conf", name));
    }

    /** Returns the file with its examples uncommented. */
    private static String withExamples(String name) throws IOException {
        return lines(name).stream()
                .filter(line -> !NOT_EVERYWHERE.contains(line))
                .map(line -> line.matches("#[a-z].*") ? line.substring(1) : line)
                .collect(Collectors.joining("\n"));
    }

    @Test
    void theServersSaysWhatIsTheDefaultAnyway() throws Exception {
        ServerConfig shipped = ServerConfig.of(directory, lines("redis.conf").toArray(String[]::new));
        ServerConfig defaults = ServerConfig.defaults(directory);
        for (String line : lines("redis.conf")) {
            String directive = line.split(" ")[0];
            if (!line.isEmpty() && !line.startsWith("#") && !directive.equals("bind")) {
                assertEquals(defaults.show(directive), shipped.show(directive), directive);
            }
        }
        assertEquals(List.of("127.0.0.1", "-::1"), shipped.bindAddresses());
    }

    @Test
    void theServersExamplesAreSound() throws Exception {
        ServerConfig config = ServerConfig.of(directory, withExamples("redis.conf"));
        assertTrue(config.getBool("daemonize"));
        assertEquals(1, config.userLines().size());
        assertEquals(List.of(), MissingFeatures.in(config));
    }

    @Test
    void theServersPromisesNothingThatIsNotThere() throws IOException {
        for (String line : withExamples("redis.conf").split("\n", -1)) {
            Directive directive = Directives.find(line.split(" ", -1)[0]);
            assertFalse(directive != null && directive.is(Directive.Trait.NO_EFFECT), line);
        }
    }

    @Test
    void theSentinelsIsSound() throws Exception {
        for (String text : List.of(String.join("\n", lines("sentinel.conf")), withExamples("sentinel.conf"))) {
            SentinelConfigReader.Outcome outcome = SentinelConfigReader.read(text, "", directory);
            SentinelConfigReader.Outcome.Read read =
                    assertInstanceOf(SentinelConfigReader.Outcome.Read.class, outcome, outcome.toString());
            assertEquals(26379, read.config().port());
            assertEquals(1, read.config().settings().masters().size());
        }
    }

    @Test
    void theClusterIsOnThisMachineOnly() throws Exception {
        Config config = new XmlConfigBuilder(Path.of("..", "cluster.xml").toString()).build();
        assertEquals("vedette", config.getClusterName());
        assertTrue(config.getNetworkConfig().getInterfaces().isEnabled());
        assertEquals(
                Set.of("127.0.0.1"),
                Set.copyOf(config.getNetworkConfig().getInterfaces().getInterfaces()));
        assertTrue(Stream.of("__vertx.subs", "vedette.ballots")
                .allMatch(name -> config.getMapConfigs().containsKey(name)
                        || config.getMultiMapConfigs().containsKey(name)));
    }
}
