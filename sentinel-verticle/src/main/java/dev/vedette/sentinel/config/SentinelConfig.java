package dev.vedette.sentinel.config;

import dev.vedette.wire.syntax.BytePath;
import dev.vedette.wire.tls.TlsSettings;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * All that a sentinel.conf and the command line say, checked; also what a rewrite of the file is composed from.
 *
 * @param directives value words of each ordinary directive by its own name (never an alias), as last given
 * @param included names of directives that only an included file gives; a rewrite leaves them there
 * @param directory absolute path that {@code dir} led to; every other path of the configuration is relative to it
 * @param users one entry for each user: the words of the line that counts, name first
 * @param includedUsers the same for each user whom an included file declares, also where the file itself overrules that
 * @param renamedCommands {@code rename-command} of this sentinel itself: old name to new, an empty new name removes it
 * @param settings what the {@code sentinel} lines say
 */
public record SentinelConfig(
        Map<String, List<String>> directives,
        Set<String> included,
        Path directory,
        List<List<String>> users,
        List<List<String>> includedUsers,
        Map<String, String> renamedCommands,
        SentinelSettings settings) {

    /** Port of a sentinel when no directive names one. */
    public static final int DEFAULT_PORT = 26379;

    public SentinelConfig {
        directives = Collections.unmodifiableMap(new LinkedHashMap<>(directives));
        included = Set.copyOf(included);
        users = List.copyOf(users);
        includedUsers = List.copyOf(includedUsers);
        renamedCommands = Map.copyOf(renamedCommands);
    }

    /** The same configuration with other {@code sentinel} lines and users: what the next rewrite must say. */
    public SentinelConfig with(SentinelSettings newSettings, List<List<String>> newUsers) {
        return new SentinelConfig(
                directives, included, directory, newUsers, includedUsers, renamedCommands, newSettings);
    }

    /** TCP port to serve; 0 serves none. */
    public int port() {
        return (int) number("port", DEFAULT_PORT);
    }

    /** Port to serve encrypted; 0 serves none. */
    public int tlsPort() {
        return (int) number("tls-port", 0);
    }

    /** The port that the sentinel goes by: the encrypted one where there is no other. */
    public int anyPort() {
        return port() == 0 ? tlsPort() : port();
    }

    /** The port at which other sentinels reach this one, unless a directive names another. */
    public int announcedPort() {
        return isOn("tls-replication") && tlsPort() != 0 ? tlsPort() : port();
    }

    /** Whether anything is to be encrypted. */
    public boolean encrypts() {
        return tlsPort() != 0 || isOn("tls-replication");
    }

    /** How. */
    public TlsSettings tls() {
        return TlsSettings.of(
                name -> text(name)
                        .or(() -> Directive.named(name).map(Directive::standard))
                        .orElse(""),
                this::resolve);
    }

    /** Addresses to listen on, {@code -} before one that may be missing, {@code *} and {@code ::*} for all. */
    public List<String> bind() {
        return directives.getOrDefault("bind", List.of("*", "-::*")).stream()
                .filter(address -> !address.isEmpty())
                .toList();
    }

    /** Path of the log as given, empty for standard output; relative to {@link #directory()}. */
    public String logfile() {
        return text("logfile").orElse("");
    }

    /** {@code debug}, {@code verbose}, {@code notice} or {@code warning}. */
    public String logLevel() {
        return text("loglevel").orElse("notice").toLowerCase(Locale.ROOT);
    }

    /** Whether to run in the background. */
    public boolean daemonize() {
        return isOn("daemonize", false);
    }

    /** Who supervises the process: no, systemd, upstart or auto. */
    public String supervised() {
        return text("supervised").orElse("no").toLowerCase(Locale.ROOT);
    }

    /** What lines in the system's log begin with. */
    public String syslogIdent() {
        return text("syslog-ident").orElse("redis");
    }

    /** Where the system's log files them: user, or local0 to local7. */
    public String syslogFacility() {
        return text("syslog-facility").orElse("local0").toLowerCase(Locale.ROOT);
    }

    /** Path of the pid file as given, if any; relative to {@link #directory()}. */
    public Optional<String> pidfile() {
        return text("pidfile").filter(path -> !path.isEmpty());
    }

    /** Password of the default user, if one is required. */
    public Optional<String> requirepass() {
        return text("requirepass").filter(password -> !password.isEmpty());
    }

    /** Path of the ACL file, if users live there; relative to {@link #directory()}. */
    public Optional<Path> aclFile() {
        return text("aclfile").filter(path -> !path.isEmpty()).map(this::resolve);
    }

    /** The file that a directive names, below {@link #directory()} when it is relative. */
    public Path resolve(String path) {
        return BytePath.resolve(directory, path);
    }

    /** Whether only loopback may connect while no password is set. */
    public boolean protectedMode() {
        return isOn("protected-mode", false);
    }

    /** Entries kept by ACL LOG. */
    public int aclLogMaxLen() {
        return (int) Math.min(number("acllog-max-len", 128), Integer.MAX_VALUE);
    }

    /** Clients served at a time. */
    public int maxClients() {
        return (int) Math.min(number("maxclients", 10_000), Integer.MAX_VALUE);
    }

    /** Idle seconds after which a client is closed; 0 is never. */
    public int idleTimeoutSeconds() {
        return (int) number("timeout", 0);
    }

    /** Seconds between TCP keep-alive probes; 0 sends none. */
    public int tcpKeepaliveSeconds() {
        return (int) number("tcp-keepalive", 300);
    }

    /** Length of the queue of connections not yet accepted. */
    public int tcpBacklog() {
        return (int) number("tcp-backlog", 511);
    }

    /** Local address of outgoing links, if one is set. */
    public Optional<String> bindSourceAddress() {
        return text("bind-source-addr").filter(address -> !address.isEmpty());
    }

    /** Whether a new user may use every channel ({@code acl-pubsub-default allchannels}). */
    public boolean newUsersUseAllChannels() {
        return text("acl-pubsub-default")
                .filter("allchannels"::equalsIgnoreCase)
                .isPresent();
    }

    private Optional<String> text(String name) {
        @Nullable List<String> values = directives.get(name);
        return values == null || values.isEmpty() ? Optional.empty() : Optional.of(values.getFirst());
    }

    /** Whether a yes/no directive says yes; one that is not written says no. */
    public boolean isOn(String name) {
        return isOn(name, false);
    }

    private boolean isOn(String name, boolean otherwise) {
        return text(name).map("yes"::equalsIgnoreCase).orElse(otherwise);
    }

    private long number(String name, long otherwise) {
        return text(name).map(Long::parseLong).orElse(otherwise);
    }
}
