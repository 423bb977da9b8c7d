package dev.vedette.sentinel.config;

import dev.vedette.config.Directive;
import dev.vedette.config.Directives;
import dev.vedette.config.ParsedValue;
import dev.vedette.syntax.BytePath;
import dev.vedette.wire.tls.TlsSettings;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The validated configuration from sentinel.conf and the command line. It is also the input of a config rewrite.
 *
 * @param directives the last values given for each ordinary directive, by canonical name
 * @param included the settings that come from outside the main file, which a rewrite omits: a directive's name, or the first words of a
 *     {@code sentinel} line
 * @param directory the absolute path of {@code dir}, the base for all relative paths
 * @param users the effective declaration of each user: the name, then the rules
 * @param includedUsers the user declarations from included files, even if the main file overrides them
 * @param renamedCommands this sentinel's own {@code rename-command} entries, from old name to new name; an empty new
 *     name disables the command
 * @param settings the values of the {@code sentinel} lines
 */
public record SentinelConfig(
        Map<String, List<String>> directives,
        Set<String> included,
        Path directory,
        List<List<String>> users,
        List<List<String>> includedUsers,
        Map<String, String> renamedCommands,
        SentinelSettings settings) {

    public static final int DEFAULT_PORT = 26379;

    public SentinelConfig {
        directives = Collections.unmodifiableMap(new LinkedHashMap<>(directives));
        included = Set.copyOf(included);
        users = List.copyOf(users);
        includedUsers = List.copyOf(includedUsers);
        renamedCommands = Map.copyOf(renamedCommands);
    }

    /** Returns a copy with new {@code sentinel} settings and users, for the next rewrite. */
    public SentinelConfig with(SentinelSettings newSettings, List<List<String>> newUsers) {
        return new SentinelConfig(
                directives, included, directory, newUsers, includedUsers, renamedCommands, newSettings);
    }

    /** Returns a copy in which the main file sets an ordinary directive to a valid value. */
    @ApiStatus.Internal
    public SentinelConfig with(String directive, String value) {
        Map<String, List<String>> changed = new LinkedHashMap<>(directives);
        changed.put(directive, List.of(value));
        Set<String> stillIncluded = new HashSet<>(included);
        stillIncluded.remove(directive);
        return new SentinelConfig(changed, stillIncluded, directory, users, includedUsers, renamedCommands, settings);
    }

    /** Returns a copy whose rewrite omits the lines that start with these words, because each start supplies them again. */
    @ApiStatus.Internal
    public SentinelConfig withholding(Collection<String> starts) {
        Set<String> omitted = new HashSet<>(included);
        omitted.addAll(starts);
        return new SentinelConfig(directives, omitted, directory, users, includedUsers, renamedCommands, settings);
    }

    /** Returns the plain TCP port; 0 disables it. */
    public int port() {
        return (int) number("port", DEFAULT_PORT);
    }

    /** Returns the TLS port; 0 disables it. */
    public int tlsPort() {
        return (int) number("tls-port", 0);
    }

    /** Returns the plain port, or the TLS port if the plain port is disabled. */
    public int anyPort() {
        return port() == 0 ? tlsPort() : port();
    }

    /** Returns the port to announce to other sentinels if {@code announce-port} is not set. */
    public int announcedPort() {
        return isOn("tls-replication") && tlsPort() != 0 ? tlsPort() : port();
    }

    /** Returns true if TLS is enabled for clients or for outgoing links. */
    public boolean encrypts() {
        return tlsPort() != 0 || isOn("tls-replication");
    }

    /** Returns {@code voter-election-timeout}. */
    @ApiStatus.Internal
    public long electionTimeoutMs() {
        return ((Number) value("voter-election-timeout")).longValue();
    }

    /** Returns {@code proto-max-bulk-len}, the maximum size of one argument. */
    @ApiStatus.Internal
    public long maxBulkBytes() {
        return (Long) value("proto-max-bulk-len");
    }

    /** Returns {@code client-query-buffer-limit}, the maximum size of one incomplete request. */
    @ApiStatus.Internal
    public long maxQueryBytes() {
        return (Long) value("client-query-buffer-limit");
    }

    /** Returns the value of an ordinary directive, or its default, in CONFIG GET format. */
    @ApiStatus.Internal
    public String show(String name) {
        return directive(name).syntax().show(value(name));
    }

    /** Returns the parsed value of a directive. ConfigReader has validated it. */
    Object value(String name) {
        Directive directive = directive(name);
        @Nullable List<String> values = directives.get(name);
        return values == null
                ? directive.defaultValue()
                : ((ParsedValue.Accepted) directive.readLine(values, directive.defaultValue())).value();
    }

    static Directive directive(String name) {
        return Objects.requireNonNull(Directives.find(name), name);
    }

    /** Returns the seconds between checks for renewed certificates; 0 disables them. */
    @ApiStatus.Internal
    public int tlsReloadSeconds() {
        return (int) number("tls-auto-reload-interval", 0);
    }

    /** Returns the values of the {@code tls-*} directives. */
    public TlsSettings tls() {
        return TlsSettings.of(this::show, this::resolve);
    }

    /**
     * Returns the listen addresses. A {@code -} prefix marks an optional one; {@code *} and {@code ::*} are wildcards.
     */
    public List<String> bind() {
        return directives.getOrDefault("bind", List.of("*", "-::*")).stream()
                .filter(address -> !address.isEmpty())
                .toList();
    }

    /** Returns the log file's path, which may be relative to {@link #directory()}; empty for standard output. */
    public String logfile() {
        return text("logfile").orElse("");
    }

    /** Returns {@code debug}, {@code verbose}, {@code notice}, {@code warning} or {@code nothing}. */
    public String logLevel() {
        return text("loglevel").orElse("notice").toLowerCase(Locale.ROOT);
    }

    /** Returns true if the process should run in the background. */
    public boolean daemonize() {
        return isOn("daemonize");
    }

    /** Returns the supervision mode: no, systemd, upstart or auto. */
    public String supervised() {
        return text("supervised").orElse("no").toLowerCase(Locale.ROOT);
    }

    /** Returns the program name for syslog messages. */
    public String syslogIdent() {
        return text("syslog-ident").orElse("redis");
    }

    /** Returns the syslog facility: user, or local0 to local7. */
    public String syslogFacility() {
        return text("syslog-facility").orElse("local0").toLowerCase(Locale.ROOT);
    }

    /** Returns the pid file's path, if set. It may be relative to {@link #directory()}. */
    public Optional<String> pidfile() {
        return text("pidfile").filter(path -> !path.isEmpty());
    }

    /** Returns the default user's password, if set. */
    public Optional<String> requirepass() {
        return text("requirepass").filter(password -> !password.isEmpty());
    }

    /** Returns the resolved path of the ACL file, if set. */
    public Optional<Path> aclFile() {
        return text("aclfile").filter(path -> !path.isEmpty()).map(this::resolve);
    }

    /** Resolves a path from a directive against {@link #directory()}. */
    public Path resolve(String path) {
        return BytePath.resolve(directory, path);
    }

    /** Returns true if only loopback clients may connect while no password is set. */
    public boolean protectedMode() {
        return isOn("protected-mode");
    }

    /** Returns the maximum number of ACL LOG entries. */
    public int aclLogMaxLen() {
        return (int) Math.min(number("acllog-max-len", 128), Integer.MAX_VALUE);
    }

    /** Returns the maximum number of connected clients. */
    public int maxClients() {
        return (int) Math.min(number("maxclients", 10_000), Integer.MAX_VALUE);
    }

    /** Returns the seconds after which an idle client is disconnected; 0 disables the timeout. */
    public int idleTimeoutSeconds() {
        return (int) number("timeout", 0);
    }

    /** Returns the TCP keepalive interval in seconds; 0 disables keepalive. */
    public int tcpKeepaliveSeconds() {
        return (int) number("tcp-keepalive", 300);
    }

    /** Returns the size of the listen backlog. */
    public int tcpBacklog() {
        return (int) number("tcp-backlog", 511);
    }

    /** Returns the local address for outgoing links, if set. */
    public Optional<String> bindSourceAddress() {
        return text("bind-source-addr").filter(address -> !address.isEmpty());
    }

    /** Returns true if new users may use all channels ({@code acl-pubsub-default allchannels}). */
    public boolean newUsersUseAllChannels() {
        return text("acl-pubsub-default")
                .filter("allchannels"::equalsIgnoreCase)
                .isPresent();
    }

    private Optional<String> text(String name) {
        @Nullable List<String> values = directives.get(name);
        return values == null || values.isEmpty() ? Optional.empty() : Optional.of(values.getFirst());
    }

    /** Returns true if a boolean directive is set to yes, and false if it is set to no or is absent. */
    public boolean isOn(String name) {
        return text(name).map("yes"::equalsIgnoreCase).orElse(false);
    }

    private long number(String name, long otherwise) {
        return text(name).map(Long::parseLong).orElse(otherwise);
    }
}
