package dev.vedette.system.manual;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.vedette.testkit.CpuHeavy;
import dev.vedette.testkit.Need;
import dev.vedette.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the new user's path, the production recipe and the disaster recovery as printed, on {@link Host}s behind the page's firewall rules. The notation is that of {@link
 * ManualCommandsIT}, with a host's name before each prompt. The "new version" of the upgrade is this build under another path.
 */
@CpuHeavy
class FirstDeploymentIT {

    @TempDir
    Path directory;

    private final Map<String, Host> hosts = new LinkedHashMap<>();

    @AfterEach
    void stopHosts() {
        hosts.values().forEach(Host::close);
    }

    @Test
    @Needs({Need.NAMESPACES, Need.BASH, Need.REDIS})
    void everyCommandPrintsItsOutput() throws IOException {
        connectHosts(4);
        play("getting-started/first-deployment");
    }

    @Test
    @Needs({Need.NAMESPACES, Need.BASH, Need.REDIS, Need.OPENSSL, Need.PROMTOOL})
    void theProductionRecipeWorksAsPrinted() throws IOException {
        connectHosts(3);
        play("getting-started/production");
        // From one master port, the status finds and trusts the group's other hosts.
        hostsOf("app")
                .getFirst()
                .play(new Example("vedette status 10.0.0.2:6390 --wait", List.of("Health: healthy", "...")));
        // A node that cannot start prints the cause, although it has a logfile.
        hostsOf("host1")
                .getFirst()
                .run("vedette node node.conf --bind 10.0.0.1 --peers 10.0.0.1,10.0.0.2,10.0.0.3 2>&1 >/dev/null"
                        + " | grep -q 'Without a password'");
    }

    @Test
    @Needs({Need.NAMESPACES, Need.MOUNTS, Need.BASH, Need.REDIS})
    void theDisasterRecoveryWorksAsPrinted() throws IOException {
        connectHosts(6);
        Files.createDirectories(directory.resolve("shared/backup"));
        for (Host host : hosts.values()) {
            host.run("mount --bind " + directory.resolve("shared") + " /mnt");
        }
        play("operating/disaster-recovery");
    }

    private void play(String name) throws IOException {
        Page page = Page.read(Page.ROOT.resolve("docs/" + name + ".md"));
        for (String step : String.join("\n", page.console()).split("\n(?=\\w*\\$ )", -1)) {
            String prompt = step.substring(0, step.indexOf('$'));
            Example example = Example.parse(
                            step.substring(prompt.length()).lines().toList())
                    .getFirst();
            for (Host host : hostsOf(prompt)) {
                host.play(example);
            }
        }
    }

    @Test
    void onlyVersionsAndElectionsMayVary() {
        Example row =
                new Example("vedette status", List.of("a:1  replica  -  in sync  Vedette 0.1.0 (0123abcd)  0 B  ok"));
        VaryingOutput.assertMatches(row, "a:1 master - up Vedette 0.2.0 - ok\n");
        for (String wrong : List.of(
                "", "a:1 replica - not in sync Vedette 0.1.0 0 B ok\n", "a:2 master - up Vedette 0.1.0 - ok\n")) {
            assertThrows(AssertionError.class, () -> VaryingOutput.assertMatches(row, wrong));
        }
    }

    private void connectHosts(int servers) throws IOException {
        Host app = addHost("app", "10.0.0.100");
        app.run("ip link add lan up type bridge && ip address add 10.0.0.100/24 dev lan");
        for (int number = 1; number <= servers; number++) {
            Host host = addHost("host" + number, "10.0.0." + number);
            app.run("ip link add host%d master lan up type veth peer name eth0 netns %d".formatted(number, host.pid()));
            host.run("ip address add 10.0.0.%d/24 dev eth0 && ip link set eth0 up".formatted(number));
        }
    }

    private Host addHost(String name, String address) throws IOException {
        Path home = directory.resolve(address);
        Path newPrograms = Files.createDirectories(home.resolve("vedette-new/bin"));
        Files.createSymbolicLink(newPrograms.resolve("vedette"), Page.ROOT.resolve("bin/vedette"));
        Host host = new Host(home);
        hosts.put(name, host);
        host.logIn();
        return host;
    }

    private List<Host> hostsOf(String prompt) {
        List<Host> named = hosts.entrySet().stream()
                .filter(host -> host.getKey().matches(prompt.equals("hosts") ? "host\\d" : prompt))
                .map(Map.Entry::getValue)
                .toList();
        assertFalse(named.isEmpty(), "Unknown prompt: " + prompt);
        return named;
    }
}
