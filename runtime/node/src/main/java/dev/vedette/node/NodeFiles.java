package dev.vedette.node;

import dev.vedette.acl.ManagedUsers;
import dev.vedette.client.Endpoint;
import dev.vedette.file.ConfigurationFile;
import dev.vedette.net.HostNames;
import dev.vedette.net.HostPort;
import dev.vedette.process.system.StateFileLock;
import dev.vedette.sentinel.config.ConfigFile;
import dev.vedette.sentinel.config.SentinelConfig;
import dev.vedette.sentinel.config.SentinelConfigReader;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import dev.vedette.wire.tls.TlsSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A node's generated configuration files. The node is in a group once its sentinel.conf monitors a master. All methods block. */
final class NodeFiles {

    private static final long DOWN_AFTER_MILLIS = 5000;
    private static final long FAILOVER_TIMEOUT_MILLIS = 30_000;
    private static final String ASYNCHRONOUS = "write-quorum off";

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
            + "|sentinel (resolve-hostnames|announce-\\w+|sentinel-(user|pass))";

    private final ServerConfig server;
    private final NodeOptions options;
    private final NodeAccess access;
    private final Path sentinelFile;
    private final Path groupFile;
    private final Path settingsFile;

    NodeFiles(ServerConfig server, NodeOptions options, NodeAccess access) {
        this.server = server;
        this.options = options;
        this.access = access;
        sentinelFile = server.directory().resolve("sentinel.conf");
        groupFile = server.directory().resolve("group.conf");
        settingsFile = server.directory().resolve("group-settings.json");
    }

    Path directory() {
        return server.directory();
    }

    Path sentinelFile() {
        return sentinelFile;
    }

    /** Locks the directory for this process, and creates a sentinel.conf that only its user can read. */
    void open() throws IOException {
        if (!StateFileLock.acquire(sentinelFile)) {
            throw new IOException("Another node is using " + server.directory() + ". Give each node its own dir.");
        }
        createPrivate(sentinelFile);
        for (String owner : stored("announce-ip")) {
            if (!owner.equals(options.peers().self()) && options.peers().hosts().contains(owner)) {
                throw new IOException(server.directory() + " has the files of " + owner
                        + (HostNames.SHARED.isKnown(owner)
                                ? ", with its sentinel's ID and votes. Check --bind and --dir, or start with an empty directory."
                                : ", but that name does not resolve. Keep the directory. Check the name server, or add the"
                                        + " group's names to /etc/hosts, and start again."));
            }
        }
        Path map = server.resolve("quorum-" + access.serverPort() + ".json");
        if (Files.exists(map) && !hasJoined()) {
            throw new IOException(map
                    + " belongs to a quorum group whose sentinel's files are missing. To keep that group, move this host's"
                    + " sentinel.conf and Raft directory beside it. To found a new group with the data, delete it.");
        }
    }

    static void createPrivate(Path file) throws IOException {
        if (!Files.exists(file)) {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        }
    }

    boolean hasJoined() throws IOException {
        List<String> names = stored("monitor");
        if (!names.isEmpty() && !names.contains(options.masterName())) {
            throw new IOException(
                    sentinelFile + " monitors " + String.join(", ", names) + ". Pass that as --master-name.");
        }
        return !names.isEmpty();
    }

    /** Returns the first argument of each line with this option. */
    private List<String> stored(String option) throws IOException {
        return Pattern.compile("(?im)^\\s*sentinel\\s+" + option + "\\s+\"?([^\\s\"]+)")
                .matcher(new ConfigFile(sentinelFile).read())
                .results()
                .map(line -> line.group(1))
                .toList();
    }

    /** Returns the sentinel's run ID, or an empty string before its first start. */
    String sentinelId() throws IOException {
        return stored("myid").stream().findFirst().orElse("");
    }

    /** Returns the other sentinels of the group, by run ID. */
    Map<String, HostPort> knownSentinels() throws IOException {
        String words = new ConfigFile(sentinelFile).read().replace("\"", "");
        return Pattern.compile("(?im)^sentinel known-sentinel " + Pattern.quote(options.masterName())
                        + " (\\S+) (\\d{1,5}) (\\w+)")
                .matcher(words)
                .results()
                .collect(Collectors.toMap(
                        line -> line.group(3),
                        line -> new HostPort(line.group(1), Integer.parseInt(line.group(2))),
                        (first, _) -> first));
    }

    GroupSettings readSettings() throws IOException {
        String json = Files.exists(settingsFile) ? ByteText.of(new ConfigurationFile(settingsFile).read()) : "";
        try {
            return json.isEmpty() ? GroupSettings.NONE : GroupSettings.parse(json);
        } catch (IllegalArgumentException damaged) {
            throw new IOException(
                    settingsFile + " is damaged (" + damaged.getMessage()
                            + "). Delete it, and the node gets the settings from its group.",
                    damaged);
        }
    }

    void writeSettings(GroupSettings settings) throws IOException {
        createPrivate(settingsFile);
        write(settingsFile, List.of(settings.toJson()));
    }

    /** Records the group's mode. */
    void writeMode(boolean writeQuorum) throws IOException {
        write(
                groupFile,
                List.of(
                        "# The group's default, written by vedette node.",
                        writeQuorum ? "write-quorum majority" : ASYNCHRONOUS));
    }

    boolean groupHasWriteQuorum() throws IOException {
        return !Files.exists(groupFile) || !Files.readAllLines(groupFile).contains(ASYNCHRONOUS);
    }

    /** Joins durably. The sentinel must be stopped. */
    void join(GroupView group) throws IOException {
        writeMode(group.writeQuorum());
        List<String> lines =
                new ArrayList<>(List.of(new ConfigFile(sentinelFile).read().strip()));
        lines.add(ofMaster("monitor", group.master().host(), group.master().port(), group.quorum()));
        lines.add(ofMaster("down-after-milliseconds", DOWN_AFTER_MILLIS));
        lines.add(ofMaster("failover-timeout", FAILOVER_TIMEOUT_MILLIS));
        lines.add(ofMaster("config-epoch", group.epoch()));
        group.replicas().forEach(replica -> lines.add(ofMaster("known-replica", replica.host(), replica.port())));
        group.sentinels().forEach((id, sentinel) -> {
            if (!sentinel.equals(Endpoint.of(options.peers().self(), options.sentinelPort()))) {
                lines.add(ofMaster("known-sentinel", sentinel.host(), sentinel.port(), id));
            }
        });
        write(sentinelFile, lines);
    }

    /** Renews the derived lines, and returns the result together with the passwords. The sentinel must be stopped. */
    SentinelConfig configureSentinel() throws IOException {
        String login = "sentinel auth-(user|pass) " + Pattern.quote(options.masterName());
        String kept =
                new ConfigFile(sentinelFile).read().replaceAll("(?dim)^(" + DERIVED + "|" + login + ") .*\n?", "");
        List<String> lines = new ArrayList<>();
        for (String name : SHARED) {
            String value = String.valueOf(server.show(name));
            if (!value.isEmpty()) {
                lines.add(line(name, value));
            }
        }
        boolean tls = access.encryption() != null;
        boolean knowsNames =
                knownSentinels().values().stream().map(HostPort::host).anyMatch(Peers::isName);
        String names = options.peers().hasNames() || knowsNames ? "yes" : "no";
        lines.add(line("bind", server.bindAddresses().toArray()));
        lines.add(line("port", tls ? 0 : options.sentinelPort()));
        lines.add(line("tls-port", tls ? options.sentinelPort() : 0));
        lines.add(line("sentinel announce-ip", options.peers().self()));
        lines.add(line("sentinel resolve-hostnames", names));
        lines.add(line("sentinel announce-hostnames", names));
        Optional.ofNullable(access.configuredLogin().password())
                .ifPresent(text -> lines.add(line("requirepass", text)));
        if (access.activeMemberLogin() != null) {
            lines.add(line("sentinel sentinel-user", ManagedUsers.MEMBER));
            lines.add(line("sentinel sentinel-pass", access.memberPasswords().getFirst()));
        }
        if (hasJoined()) {
            Optional.ofNullable(access.serverLogin().password())
                    .ifPresent(text -> lines.add(ofMaster("auth-pass", text)));
            Optional.ofNullable(access.serverLogin().user()).ifPresent(user -> lines.add(ofMaster("auth-user", user)));
            Optional.ofNullable(options.downAfterMillis())
                    .ifPresent(millis -> lines.add(ofMaster("down-after-milliseconds", millis)));
        }
        List<String> passwords =
                lines.stream().filter(passwordLine().asPredicate()).toList();
        lines.removeAll(passwords);
        lines.addFirst(kept.strip());
        write(sentinelFile, lines);
        return SentinelConfigReader.load(sentinelFile, String.join("\n", passwords), server.directory())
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
