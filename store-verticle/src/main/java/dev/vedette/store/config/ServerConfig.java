package dev.vedette.store.config;

import dev.vedette.config.CompoundSyntax;
import dev.vedette.config.Directive;
import dev.vedette.config.Directive.Trait;
import dev.vedette.config.Directives;
import dev.vedette.config.ParsedValue;
import dev.vedette.syntax.BytePath;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Glob;
import dev.vedette.wire.tls.TlsSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * One node's configuration: the directive values, plus the lines that other components interpret, such as {@code user}.
 *
 * <p>The typed getters accept a primary name or an alias. Each call costs a hash lookup, so hot paths should cache the
 * value and refresh it from a {@link Listener}. An unknown directive or a wrong type is a bug and throws an exception.
 *
 * <p>Not thread-safe: owned by the node's event loop once the node has started.
 */
public final class ServerConfig {

    /** Notified of changes made by CONFIG SET, on the thread that made them. */
    @FunctionalInterface
    public interface Listener {
        /**
         * Applies the new value.
         *
         * @return null on success, or an error message. On error, the whole CONFIG SET is rolled back, and the
         *     listeners called so far are called again with the old values.
         */
        @Nullable
        String changed(ServerConfig config);
    }

    private final Map<Directive, Object> values = new HashMap<>(512);
    private final Map<Directive, List<Listener>> listeners = new HashMap<>();
    private final List<ConfigLine> userLines = new ArrayList<>();
    private final List<ConfigLine> renameLines = new ArrayList<>();
    private final List<ConfigLine> moduleLines = new ArrayList<>();
    private final List<ConfigLine> sentinelLines = new ArrayList<>();
    private final Set<Directive> included = new HashSet<>();
    private final Set<Directive> given = new HashSet<>();
    private final Set<Directive> otherDefaults = new HashSet<>();
    private final Map<Directive, String> derived = new HashMap<>();
    private final Map<Directive, Predicate<String>> withheld = new HashMap<>();
    private final GroupLayer group = new GroupLayer(this);
    private final Path workingDirectory;
    private @Nullable Path file;
    private boolean sentinel;
    private boolean savePointsRead;
    private boolean forTool;
    private boolean enforcesRequirepass;
    private @Nullable String nodeHost;

    private ServerConfig(Path workingDirectory) {
        this.workingDirectory = workingDirectory;
        for (Directive directive : Directives.ALL) {
            values.put(directive, directive.defaultValue());
        }
        values.put(directive("dir"), workingDirectory.toAbsolutePath().normalize());
    }

    /** Returns the default configuration, with {@code workingDirectory} as its {@code dir}. */
    public static ServerConfig defaults(Path workingDirectory) {
        return new ServerConfig(workingDirectory);
    }

    /** Parses the given configuration lines. Intended for tests and embedded nodes. */
    public static ServerConfig of(Path workingDirectory, String... lines) throws FatalConfigException {
        return parse(null, String.join("\n", lines), workingDirectory, false);
    }

    /**
     * Parses a configuration.
     *
     * @param file the configuration file, or null; remembered for CONFIG REWRITE
     * @param more text to parse after the file: standard input and then the command-line options
     * @param workingDirectory the base for relative paths until {@code dir} is read
     * @param sentinel true for a sentinel, which is required for {@code sentinel} lines
     */
    public static ServerConfig parse(@Nullable Path file, String more, Path workingDirectory, boolean sentinel)
            throws FatalConfigException {
        return parse(new ServerConfig(workingDirectory), file, more, sentinel);
    }

    /** Like {@link #parse} for a server, but protected mode is off unless the configuration enables it. */
    @ApiStatus.Internal
    public static ServerConfig parseUnprotected(@Nullable Path file, String more, Path workingDirectory)
            throws FatalConfigException {
        ServerConfig config = new ServerConfig(workingDirectory);
        config.values.put(directive("protected-mode"), false);
        return parse(config, file, more, false);
    }

    /** Like {@link #parse} for a tool, which may run on another host: {@code dir} need not exist, and no log file is opened. */
    @ApiStatus.Internal
    public static ServerConfig parseForTool(@Nullable Path file, String more, Path workingDirectory)
            throws FatalConfigException {
        ServerConfig config = new ServerConfig(workingDirectory);
        config.forTool = true;
        return parse(config, file, more, false);
    }

    boolean isForTool() {
        return forTool;
    }

    private static ServerConfig parse(ServerConfig config, @Nullable Path file, String more, boolean sentinel)
            throws FatalConfigException {
        Path workingDirectory = config.workingDirectory;
        config.sentinel = sentinel;
        if (sentinel) {
            // As in Redis, a sentinel defaults to port 26379 and has protected mode off.
            config.values.put(directive("port"), 26379L);
            config.values.put(directive("protected-mode"), false);
        }
        config.file = file == null ? null : workingDirectory.resolve(file).toAbsolutePath();
        new ConfigReader(config).read(config.file, more);
        return config;
    }

    /** Returns a copy without listeners, which another thread may read. */
    ServerConfig copy() {
        ServerConfig copy = new ServerConfig(workingDirectory);
        copy.values.putAll(values);
        copy.userLines.addAll(userLines);
        copy.renameLines.addAll(renameLines);
        copy.moduleLines.addAll(moduleLines);
        copy.sentinelLines.addAll(sentinelLines);
        copy.included.addAll(included);
        copy.given.addAll(given);
        copy.otherDefaults.addAll(otherDefaults);
        copy.derived.putAll(derived);
        copy.withheld.putAll(withheld);
        copy.group.copyFrom(group);
        copy.file = file;
        copy.sentinel = sentinel;
        copy.savePointsRead = savePointsRead;
        return copy;
    }

    /**
     * Returns the configuration of one of a sharded node's servers. It has no file, and leaves the ports and files of the whole process to the node.
     *
     * @param portOffset is added to each port that is in use
     */
    @ApiStatus.Internal
    public ServerConfig forShard(Path directory, int portOffset) {
        ServerConfig shard = copy();
        shard.file = null;
        shard.enforcesRequirepass = enforcesRequirepass;
        shard.nodeHost = nodeHost;
        Stream.concat(
                        Stream.of("aclfile", "logfile"),
                        TlsSettings.DIRECTIVES.stream().filter(name -> name.matches(".*-(file|dir)")))
                .filter(name -> !getString(name).isEmpty())
                .forEach(name -> shard.assign(name, BytePath.text(getPath(name))));
        shard.values.put(directive("dir"), directory);
        for (String port : List.of("port", "tls-port")) {
            shard.assign(port, Integer.toString(getInt(port) == 0 ? 0 : getInt(port) + portOffset));
        }
        for (String name : List.of(
                "pidfile",
                "unixsocket",
                "metrics-port",
                "supervised",
                "daemonize",
                "cluster-config-file",
                "cluster-announce-port",
                "cluster-announce-tls-port",
                "cluster-announce-bus-port",
                "replicaof")) {
            shard.values.put(directive(name), directive(name).defaultValue());
        }
        boolean tls = getBool("tls-replication");
        shard.assign("cluster-enabled", "yes");
        shard.assign("cluster-announce-ip", Objects.requireNonNull(nodeHost));
        shard.assign("cluster-port", Integer.toString(shard.getInt(tls ? "tls-port" : "port")));
        shard.assign("tls-cluster", tls ? "yes" : "no");
        shard.changeDefault("cluster-require-full-coverage", "no");
        return shard;
    }

    /** Returns true for a server of a sharded node. Its host votes for it, and the voters decide on its place and its slots. */
    @ApiStatus.Internal
    public boolean isShardOfNode() {
        return runsInNode() && getBool("cluster-enabled");
    }

    /** Parses the configuration file again, as a restart without command-line options would. */
    ServerConfig readAgain() throws FatalConfigException {
        return parse(file, "", workingDirectory, sentinel);
    }

    // ---- reading ---------------------------------------------------------------------------------------------------

    /** Returns the value of a yes/no directive. */
    public boolean getBool(String name) {
        return (Boolean) value(name);
    }

    /** Returns a numeric value. Memory sizes are in bytes, and percentages are negative ({@code maxmemory-clients}). */
    public long getLong(String name) {
        return (Long) value(name);
    }

    /** Returns a numeric value whose declared bounds fit an int. */
    public int getInt(String name) {
        return Math.toIntExact((Long) value(name));
    }

    /** Returns a text (one byte per char) or enumeration value, or the empty string if it is unset. */
    public String getString(String name) {
        return (String) value(name);
    }

    /** Like {@link #getString}, but returns null instead of the empty string. */
    public @Nullable String getStringOrNull(String name) {
        String text = getString(name);
        return text.isEmpty() ? null : text;
    }

    /** Returns {@code dir} as an absolute path. */
    public Path directory() {
        return (Path) value("dir");
    }

    /** Returns a directive's value as a path, resolved against {@code dir}. */
    public Path getPath(String name) {
        return resolve(getString(name));
    }

    /** Resolves a path from the configuration or a command against {@code dir}. */
    public Path resolve(String path) {
        return BytePath.resolve(directory(), path).normalize();
    }

    /** Returns the {@code save} rules in the configured order. An empty list disables automatic saving. */
    public List<SavePoint> savePoints() {
        List<SavePoint> points = new ArrayList<>();
        for (CompoundSyntax.SavePoints.Point point : CompoundSyntax.SavePoints.points(value("save"))) {
            points.add(new SavePoint(point.seconds(), point.changes()));
        }
        return points;
    }

    /** Returns {@code client-output-buffer-limit}. */
    public OutputLimits outputLimits() {
        return OutputLimits.of((CompoundSyntax.OutputBufferLimits.Limits) value("client-output-buffer-limit"));
    }

    /** Returns the {@code bind} addresses as written, including the {@code -} prefix of optional ones. */
    public List<String> bindAddresses() {
        return list("bind", String.class);
    }

    /** Returns the {@code tls-*} directives. */
    @ApiStatus.Internal
    public TlsSettings tls() {
        return TlsSettings.of(name -> show(directive(name)), this::resolve, nodeHost);
    }

    /** Makes this the server of a node on that host, which is stricter than Redis about its peers' names and addresses. */
    @ApiStatus.Internal
    public void runInNode(String ownHost) {
        nodeHost = ownHost;
    }

    @ApiStatus.Internal
    public boolean runsInNode() {
        return nodeHost != null;
    }

    /** Returns the AUTH command for the other nodes of a cluster, or an empty list if this server has no password. */
    @ApiStatus.Internal
    public List<String> peerLogin() {
        String user = getString("masteruser");
        String password = getString(getString("masterauth").isEmpty() ? "requirepass" : "masterauth");
        if (password.isEmpty()) {
            return List.of();
        }
        return user.isEmpty() ? List.of("AUTH", password) : List.of("AUTH", user, password);
    }

    /** Returns the {@code replicaof} address, or null if this node is a master. */
    public @Nullable MasterAddress master() {
        CompoundSyntax.ReplicaOf.Master master = (CompoundSyntax.ReplicaOf.Master) value("replicaof");
        return master.host() == null ? null : new MasterAddress(master.host(), master.port());
    }

    /**
     * Returns {@code oom-score-adj-values} for a master, a replica and a child process. The last is unused, as Vedette
     * does not fork.
     */
    public List<Integer> oomScores() {
        return list("oom-score-adj-values", Integer.class);
    }

    /** Returns {@code latency-tracking-info-percentiles}. */
    public List<Double> latencyPercentiles() {
        return list("latency-tracking-info-percentiles", Double.class);
    }

    /** Returns whether the configuration, the command line or CONFIG SET has set the directive, even to its default value. */
    public boolean isGiven(String name) {
        return given.contains(directive(name));
    }

    /** Returns whether an included file sets the directive. */
    public boolean isIncluded(String name) {
        return isIncluded(directive(name));
    }

    /**
     * Returns the absolute path of the configuration file, or null if there is none, in which case CONFIG REWRITE
     * fails.
     */
    public @Nullable Path file() {
        return file;
    }

    public boolean isSentinel() {
        return sentinel;
    }

    /** Returns the {@code user} lines in order. Their tokens start with {@code user} and the user name. */
    public List<ConfigLine> userLines() {
        return List.copyOf(userLines);
    }

    /**
     * Returns the {@code rename-command} lines in order. Their tokens are the keyword, the old name and the new name.
     */
    public List<ConfigLine> renameLines() {
        return List.copyOf(renameLines);
    }

    /** Returns the {@code loadmodule} lines in order. */
    public List<ConfigLine> moduleLines() {
        return List.copyOf(moduleLines);
    }

    /** Returns the {@code sentinel} lines in order. */
    public List<ConfigLine> sentinelLines() {
        return List.copyOf(sentinelLines);
    }

    /** Returns a directive's value in CONFIG GET format, or null if the directive does not exist. */
    public @Nullable String show(String name) {
        Directive directive = Directives.find(name);
        return directive == null ? null : show(directive);
    }

    /** Returns a directive's default value in CONFIG GET format. */
    String defaultOf(String name) {
        return directive(name).defaultText();
    }

    private String show(Directive directive) {
        return directive.syntax().show(valueOf(directive));
    }

    /**
     * Implements CONFIG GET: returns the names and values of the directives that match any pattern. A hidden directive
     * matches only its exact name. An alias is matched and returned as a separate name.
     */
    public Map<String, String> get(List<String> patterns) {
        Map<String, String> found = new LinkedHashMap<>();
        for (String pattern : patterns) {
            boolean glob = pattern.indexOf('[') >= 0 || pattern.indexOf('*') >= 0 || pattern.indexOf('?') >= 0;
            if (glob) {
                collectMatching(pattern, found);
                continue;
            }
            Directive directive = Directives.find(pattern);
            if (directive != null && found.keySet().stream().noneMatch(pattern::equalsIgnoreCase)) {
                found.put(pattern, show(directive));
            }
        }
        return found;
    }

    private void collectMatching(String pattern, Map<String, String> found) {
        for (Directive directive : Directives.ALL) {
            if (directive.is(Trait.HIDDEN)) {
                continue;
            }
            String laterName = directive.is(Trait.IMMUTABLE) ? null : directive.laterName();
            for (String name : Arrays.asList(directive.name(), directive.alias(), laterName)) {
                if (name != null && Glob.matches(pattern, name, true)) {
                    found.putIfAbsent(name, show(directive));
                }
            }
        }
    }

    // ---- changing --------------------------------------------------------------------------------------------------

    /**
     * Registers a listener for changes to any of the directives. It is notified once per CONFIG SET, and again on
     * rollback.
     */
    public void onChange(Listener listener, String... names) {
        for (String name : names) {
            listeners.computeIfAbsent(directive(name), d -> new ArrayList<>()).add(listener);
        }
    }

    /** Like {@link #onChange}, for an action that cannot refuse the change. */
    @ApiStatus.Internal
    public void afterChange(Runnable action, String... names) {
        onChange(
                _ -> {
                    action.run();
                    return null;
                },
                names);
    }

    /**
     * Implements CONFIG SET. Applies either all pairs or none.
     *
     * @param pairs alternating names and values
     * @param local whether the client is on this machine, for {@code enable-protected-configs local}
     * @param loading whether the dataset is loading
     * @return null on success, or the error reply, with its code and without the leading minus
     */
    public @Nullable String set(List<String> pairs, boolean local, boolean loading) {
        if (pairs.isEmpty() || pairs.size() % 2 != 0) {
            return "ERR syntax error";
        }
        String refusal = refusal(pairs, local, loading);
        if (refusal != null) {
            return refusal;
        }
        Map<Directive, Object> before = new HashMap<>();
        Set<Directive> changed = new LinkedHashSet<>();
        for (int i = 0; i < pairs.size(); i += 2) {
            Directive directive = directive(pairs.get(i));
            // A directive may appear twice under different names; the last value wins.
            before.putIfAbsent(directive, valueOf(directive));
            ParsedValue read = directive.syntax().read(wordsOfSet(directive, pairs.get(i + 1)), valueOf(directive));
            if (read instanceof ParsedValue.Refused refused) {
                values.putAll(before);
                return failed(ByteText.lower(pairs.get(i)), refused.reason());
            }
            Object value = ((ParsedValue.Accepted) read).value();
            if (!value.equals(values.put(directive, value)) || directive.is(Trait.VOLATILE)) {
                changed.add(directive);
            }
        }
        Set<Directive> newlyGiven = new HashSet<>(before.keySet());
        newlyGiven.removeAll(given);
        given.addAll(newlyGiven);
        String error = apply(changed, before);
        if (error != null) {
            given.removeAll(newlyGiven);
        }
        return error;
    }

    private @Nullable String refusal(List<String> pairs, boolean local, boolean loading) {
        Set<String> names = new HashSet<>();
        for (int i = 0; i < pairs.size(); i += 2) {
            String name = pairs.get(i);
            Directive directive = Directives.find(name);
            if (directive == null) {
                return "ERR Unknown option or number of arguments for CONFIG SET - '" + name + "'";
            }
            if (directive.is(Trait.IMMUTABLE)) {
                return failed(name, "can't set immutable config");
            }
            if (directive.is(Trait.PROTECTED) && !protectedAllowed(local)) {
                return failed(name, "can't set protected config");
            }
            if (loading && directive.is(Trait.DENY_LOADING)) {
                return "LOADING Redis is loading the dataset in memory";
            }
            if (!names.add(ByteText.lower(name))) {
                return failed(name, "duplicate parameter");
            }
        }
        return null;
    }

    private boolean protectedAllowed(boolean local) {
        String allowed = getString("enable-protected-configs");
        return allowed.equals("yes") || (allowed.equals("local") && local);
    }

    /** Splits the value of a multi-argument directive at every single space, as Redis does. */
    static List<String> wordsOfSet(Directive directive, String value) {
        if (!directive.is(Trait.MULTI_ARG)) {
            return List.of(value);
        }
        return value.isEmpty() ? List.of() : List.of(value.split(" ", -1));
    }

    private @Nullable String apply(Set<Directive> changed, Map<Directive, Object> before) {
        Map<Listener, Directive> toTell = new LinkedHashMap<>();
        for (Directive directive : changed) {
            for (Listener listener : listeners.getOrDefault(directive, List.of())) {
                toTell.putIfAbsent(listener, directive);
            }
        }
        List<Listener> told = new ArrayList<>();
        for (Map.Entry<Listener, Directive> entry : toTell.entrySet()) {
            told.add(entry.getKey());
            String refusal = entry.getKey().changed(this);
            if (refusal != null) {
                values.putAll(before);
                for (Listener listener : told) {
                    listener.changed(this);
                }
                return failed(entry.getValue().name(), refusal);
            }
        }
        return null;
    }

    private static String failed(String name, String reason) {
        return "ERR CONFIG SET failed (possibly related to argument '" + name + "') - " + reason;
    }

    /**
     * Sets a directive internally, without checking mutability or notifying listeners. Used for REPLICAOF and for
     * defaults computed at startup.
     *
     * @throws IllegalArgumentException if the arguments are invalid for the directive
     */
    public void assign(String name, String... words) {
        Directive directive = directive(name);
        ParsedValue read = directive.syntax().read(List.of(words), valueOf(directive));
        if (read instanceof ParsedValue.Refused refused) {
            throw new IllegalArgumentException(name + ": " + refused.reason());
        }
        values.put(directive, ((ParsedValue.Accepted) read).value());
    }

    /** Assigns the value unless the directive is given. CONFIG REWRITE then stores the directive, whatever its value. */
    @ApiStatus.Internal
    public void changeDefault(String name, String value) {
        otherDefaults.add(directive(name));
        if (!isGiven(name)) {
            assign(name, value);
        }
    }

    /** Assigns a value that each start derives again. While the directive has it, CONFIG REWRITE leaves its line as it is. */
    @ApiStatus.Internal
    public void derive(String name, String value) {
        assign(name, value);
        derived.put(directive(name), value);
    }

    /** Returns whether the directive has the value from {@link #derive}. */
    @ApiStatus.Internal
    public boolean isDerived(String name) {
        Directive directive = directive(name);
        return derived.containsKey(directive) && derived.get(directive).equals(show(directive));
    }

    /**
     * Keeps these values of a directive out of the configuration file, because each start supplies them again. While the directive has such a
     * value, CONFIG REWRITE deletes its line.
     */
    @ApiStatus.Internal
    public void withhold(String name, Predicate<String> values) {
        withheld.merge(directive(name), values, Predicate::or);
    }

    /** Returns whether the directive's value comes from outside the configuration file: it is included or {@linkplain #withhold withheld}. */
    @ApiStatus.Internal
    public boolean isExternal(String name) {
        return isIncluded(name) || isWithheld(directive(name));
    }

    boolean isWithheld(Directive directive) {
        Predicate<String> values = withheld.get(directive);
        return values != null && values.test(show(directive));
    }

    /** Returns the directives that a node's group sets. */
    @ApiStatus.Internal
    public GroupLayer group() {
        return group;
    }

    void setGiven(Directive directive, boolean value) {
        if (value) {
            given.add(directive);
        } else {
            given.remove(directive);
        }
    }

    /** Makes {@code requirepass} apply even if the ACL users would leave the default user without a password. */
    @ApiStatus.Internal
    public void enforceRequirepass() {
        enforcesRequirepass = true;
    }

    @ApiStatus.Internal
    public boolean enforcesRequirepass() {
        return enforcesRequirepass;
    }

    boolean hasOtherDefault(Directive directive) {
        return otherDefaults.contains(directive);
    }

    /** Records the master set by REPLICAOF, or null for none, so that CONFIG REWRITE persists it. */
    public void setMaster(@Nullable MasterAddress master) {
        values.put(
                directive("replicaof"),
                master == null
                        ? CompoundSyntax.ReplicaOf.NONE
                        : new CompoundSyntax.ReplicaOf.Master(master.host(), master.port()));
    }

    // ---- for this package ------------------------------------------------------------------------------------------

    /**
     * Sets a directive from a file and returns an error message or null. {@code save} lines accumulate, and the first
     * one replaces the default.
     */
    @Nullable
    String readDirective(Directive directive, List<String> words) {
        Object current = valueOf(directive);
        // Avoid a switch over the sealed type: its bootstrap adds a few milliseconds to startup.
        ParsedValue read = forTool
                        && directive.name().equals("dir")
                        && words.size() == 1
                        && words.getFirst().matches("[^\\x00]+")
                ? new ParsedValue.Accepted(resolve(words.getFirst()))
                : directive.readLine(words, current);
        if (read instanceof ParsedValue.Refused refused) {
            return refused.reason();
        }
        Object value = ((ParsedValue.Accepted) read).value();
        given.add(directive);
        values.put(directive, directive.name().equals("save") ? savePointsAfter(words, current, value) : value);
        return null;
    }

    private Object savePointsAfter(List<String> words, Object current, Object read) {
        boolean reset =
                !savePointsRead || (words.size() == 1 && words.getFirst().isEmpty());
        savePointsRead = true;
        List<CompoundSyntax.SavePoints.Point> points =
                new ArrayList<>(reset ? List.of() : CompoundSyntax.SavePoints.points(current));
        points.addAll(CompoundSyntax.SavePoints.points(read));
        return List.copyOf(points);
    }

    void addIncluded(Directive directive) {
        included.add(directive);
    }

    /** Returns whether an included file sets the directive. */
    boolean isIncluded(Directive directive) {
        return included.contains(directive);
    }

    void addUserLine(ConfigLine line) {
        userLines.add(line);
    }

    void addRenameLine(ConfigLine line) {
        renameLines.add(line);
    }

    void addModuleLine(ConfigLine line) {
        moduleLines.add(line);
    }

    void addSentinelLine(ConfigLine line) {
        sentinelLines.add(line);
    }

    Object valueOf(Directive directive) {
        Object value = values.get(directive);
        if (value == null) {
            throw new IllegalArgumentException("not a declared directive: " + directive);
        }
        return value;
    }

    private Object value(String name) {
        return valueOf(directive(name));
    }

    private <T> List<T> list(String name, Class<T> type) {
        List<T> items = new ArrayList<>();
        for (Object item : (List<?>) value(name)) {
            items.add(type.cast(item));
        }
        return items;
    }

    private static Directive directive(String name) {
        Directive directive = Directives.find(name);
        if (directive == null) {
            throw new IllegalArgumentException("no such directive: " + name);
        }
        return directive;
    }
}
