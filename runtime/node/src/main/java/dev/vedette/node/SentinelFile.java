package dev.vedette.node;

import dev.vedette.acl.ManagedUsers;
import dev.vedette.controller.group.GroupView;
import dev.vedette.controller.group.LostHosts;
import dev.vedette.file.ConfigurationFile;
import dev.vedette.net.HostPort;
import dev.vedette.sentinel.config.ConfigError;
import dev.vedette.sentinel.config.ConfigFile;
import dev.vedette.sentinel.config.SentinelConfig;
import dev.vedette.sentinel.config.SentinelConfigReader;
import dev.vedette.sentinel.config.SentinelSettings;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import dev.vedette.topology.Group;
import dev.vedette.wire.tls.TlsSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generates the sentinel.conf of a node. All methods block, and the sentinel must be stopped. */
final class SentinelFile {

    private static final long FAILOVER_TIMEOUT_MILLIS = 30_000;

    /** The server's directives that its sentinel shares. */
    private static final List<String> SHARED = Stream.concat(
                    Stream.of(
                            "dir",
                            "protected-mode",
                            "loglevel",
                            "bind-source-addr",
                            "tcp-keepalive",
                            "availability-zone",
                            "voter-election-timeout",
                            "tls-auto-reload-interval"),
                    TlsSettings.DIRECTIVES.stream())
            .toList();

    /** The lines that each start replaces. The others hold the sentinel's state and the operator's settings. */
    private static final String DERIVED = String.join("|", SHARED) + "|bind|port|tls-port|requirepass|user default"
            + "|sentinel (myid|resolve-hostnames|announce-\\w+|sentinel-(user|pass))";

    private final ServerConfig server;
    private final NodeOptions options;
    private final NodeAccess access;
    final Path path;

    SentinelFile(ServerConfig server, NodeOptions options, NodeAccess access) {
        this.server = server;
        this.options = options;
        this.access = access;
        path = server.directory().resolve("sentinel.conf");
    }

    /** Returns the sentinel's state. The other lines may name the files of another host. */
    SentinelSettings read() throws IOException {
        String state = new ConfigFile(path).read().replaceAll("(?dim)^(?!\\s*sentinel\\s).*$", "");
        return switch (SentinelConfigReader.read(state, "", server.directory())) {
            case SentinelConfigReader.Outcome.Read(SentinelConfig config) -> config.settings();
            case SentinelConfigReader.Outcome.Refused(ConfigError error) ->
                throw new IOException(path + " is damaged: "
                        + ByteText.decode(error.message()).strip());
        };
    }

    /** Makes the sentinel monitor the group, in one write. */
    void join(GroupView view, String memberId) throws IOException {
        HostPort master = HostPort.parse(view.master());
        List<String> lines = new ArrayList<>(List.of(new ConfigFile(path).read().strip()));
        lines.add(line("sentinel myid", memberId));
        lines.add(ofMaster("monitor", master.host(), master.port(), view.quorum()));
        lines.add(ofMaster("down-after-milliseconds", LostHosts.DEFAULT_DOWN_AFTER_MS));
        lines.add(ofMaster("failover-timeout", FAILOVER_TIMEOUT_MILLIS));
        lines.add(ofMaster("config-epoch", view.epoch()));
        view.servers().stream()
                .map(HostPort::parse)
                .filter(replica -> !replica.matches(master))
                .forEach(replica -> lines.add(ofMaster("known-replica", replica.host(), replica.port())));
        view.group().members().forEach((id, member) -> {
            if (!member.host().equals(options.peers().self())) {
                lines.add(ofMaster("known-sentinel", member.host(), options.sentinelPort(), id));
            }
        });
        write(path, lines);
    }

    /** Renews the derived lines, and returns the result together with the passwords. */
    SentinelConfig configure(String memberId, Group group, boolean joined) throws IOException {
        String login = "sentinel auth-(user|pass) " + Pattern.quote(options.masterName());
        String kept = new ConfigFile(path).read().replaceAll("(?dim)^(" + DERIVED + "|" + login + ") .*\n?", "");
        List<String> lines = new ArrayList<>();
        for (String name : SHARED) {
            String value = String.valueOf(server.show(name));
            if (!value.isEmpty()) {
                lines.add(line(name, value));
            }
        }
        boolean tls = access.encryption() != null;
        String names = options.peers().hasNames() || !group.hosts().stream().allMatch(HostPort::isIp) ? "yes" : "no";
        lines.add(line("bind", server.bindAddresses().toArray()));
        lines.add(line("port", tls ? 0 : options.sentinelPort()));
        lines.add(line("tls-port", tls ? options.sentinelPort() : 0));
        lines.add(line("sentinel myid", memberId));
        lines.add(line("sentinel announce-ip", options.peers().self()));
        lines.add(line("sentinel resolve-hostnames", names));
        lines.add(line("sentinel announce-hostnames", names));
        Optional.ofNullable(access.configuredLogin().password())
                .ifPresent(text -> lines.add(line("requirepass", text)));
        if (access.activeMemberLogin() != null) {
            lines.add(line("sentinel sentinel-user", ManagedUsers.MEMBER));
            lines.add(line("sentinel sentinel-pass", access.memberPasswords().getFirst()));
        }
        if (joined) {
            Optional.ofNullable(access.serverLogin().password())
                    .ifPresent(text -> lines.add(ofMaster("auth-pass", text)));
            Optional.ofNullable(access.serverLogin().user()).ifPresent(user -> lines.add(ofMaster("auth-user", user)));
            Optional.ofNullable(options.downAfterMillis())
                    .map(millis -> millis == NodeOptions.AUTO ? LostHosts.DEFAULT_DOWN_AFTER_MS : millis)
                    .ifPresent(millis -> lines.add(ofMaster("down-after-milliseconds", millis)));
        }
        List<String> passwords =
                lines.stream().filter(passwordLine().asPredicate()).toList();
        lines.removeAll(passwords);
        lines.addFirst(kept.strip());
        write(path, lines);
        return SentinelConfigReader.load(path, String.join("\n", passwords), server.directory())
                .withholding(passwordOptions());
    }

    /** Returns the starts of the lines that hold passwords. The sentinel gets them at each start, and never stores them. */
    private List<String> passwordOptions() {
        return List.of(
                "requirepass",
                "tls-key-file-pass",
                "tls-client-key-file-pass",
                "sentinel sentinel-pass",
                "sentinel auth-pass " + options.masterName());
    }

    private Pattern passwordLine() {
        return Pattern.compile(
                passwordOptions().stream().map(Pattern::quote).collect(Collectors.joining("|", "(?dim)^(", ") .*\n?")));
    }

    /** Deletes any passwords from the sentinel.conf of a removed node, which no start renews. */
    void deletePasswords(Path file) throws IOException {
        String text = new ConfigFile(file).read();
        String rest = passwordLine().matcher(text).replaceAll("");
        if (!rest.equals(text)) {
            write(file, List.of(rest.strip()));
        }
    }

    private String ofMaster(String option, Object... values) {
        return line("sentinel " + option + " " + options.masterName(), values);
    }

    private static String line(String start, Object... values) {
        return Stream.of(values)
                .map(value -> Quoting.word(value.toString()))
                .collect(Collectors.joining(" ", start + " ", ""));
    }

    private static void write(Path file, List<String> lines) throws IOException {
        new ConfigurationFile(file).write(ByteText.bytes(String.join("\n", lines) + "\n"));
    }
}
