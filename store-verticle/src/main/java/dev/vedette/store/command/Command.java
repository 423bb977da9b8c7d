package dev.vedette.store.command;

import dev.vedette.commands.AclCategory;
import dev.vedette.commands.Args;
import dev.vedette.commands.CommandFlag;
import dev.vedette.commands.KeySpec;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One command: its metadata for COMMAND INFO and COMMAND DOCS, its handler and its statistics.
 *
 * <p>Arity errors, READONLY errors on replicas, ACL checks, MULTI queueing, key positions and documentation all derive
 * from this declaration. Each command family builds its declarations with {@link #command} when its class is loaded. A
 * {@link CommandTable} copies them so that each node has its own statistics.
 */
public final class Command {

    /** Executes a command: reads the {@link Call}'s arguments, updates the database and writes exactly one reply. */
    @FunctionalInterface
    public interface Handler {
        void run(Call call);
    }

    /**
     * Returns the indexes of key arguments that key specifications cannot describe ({@code SORT ... STORE}, {@code
     * MIGRATE}).
     */
    @FunctionalInterface
    public interface KeyFinder {
        int[] keys(Args args);
    }

    /** Which arguments are channel names that ACL rules must allow. */
    public enum Channels {
        NONE,
        /** The first argument is a channel to publish to. */
        FIRST,
        /** All arguments are channels to subscribe to. */
        ALL,
        /** All arguments are channel patterns. */
        ALL_PATTERNS
    }

    /** Computes flags that depend on the arguments. For example, an EVAL script can declare its own flags. */
    @FunctionalInterface
    public interface FlagFinder {
        long flagBits(Args args, long declared);
    }

    /** Identifies sensitive arguments, which MONITOR and SLOWLOG show as {@code (redacted)}. */
    @FunctionalInterface
    public interface Secrets {
        boolean hides(dev.vedette.commands.Args args, int argument);
    }

    private final String name;
    private final String fullName;
    private final String summary;
    private final @Nullable Command parent;
    private String since = "1.0.0";
    private String complexity = "O(1)";
    private String group = "generic";
    private int arity = -1;
    private long flagBits;
    private final Set<CommandFlag> flags = EnumSet.noneOf(CommandFlag.class);
    private final Set<AclCategory> categories = EnumSet.noneOf(AclCategory.class);
    private final List<KeySpec> keySpecs = new ArrayList<>();
    private final List<String> tips = new ArrayList<>();
    private final Map<String, Command> subcommands = new LinkedHashMap<>();
    private @Nullable KeyFinder keyFinder;
    private @Nullable Secrets secrets;
    private Channels channels = Channels.NONE;
    private int number = -1;
    private @Nullable Function<Args, List<String>> keyFlags;
    private @Nullable FlagFinder flagFinder;
    private @Nullable Handler handler;

    /** Counters for INFO commandstats; owned by the event loop of the node whose table holds this command. */
    public final Stats stats = new Stats();

    /** Call counts and durations of one command. */
    public static final class Stats {
        public long calls;
        public long microseconds;
        public long rejected;
        public long failed;
        /** The latency distribution, or null until a call has been tracked. */
        public @Nullable LatencyHistogram latency;

        /** Records the duration of one call (latency-tracking). */
        public void track(long nanos) {
            LatencyHistogram histogram = latency;
            if (histogram == null) {
                histogram = new LatencyHistogram();
                latency = histogram;
            }
            histogram.record(nanos);
        }

        /** Resets the statistics (CONFIG RESETSTAT). */
        public void reset() {
            latency = null;
            calls = 0;
            microseconds = 0;
            rejected = 0;
            failed = 0;
        }
    }

    private Command(String name, String summary, @Nullable Command parent) {
        this.name = name;
        this.fullName = parent == null ? name : parent.name + "|" + name;
        this.summary = summary;
        this.parent = parent;
    }

    /** Starts a declaration, with a lower-case name and a one-sentence summary. */
    public static Command command(String name, String summary) {
        return new Command(name, summary, null);
    }

    /** Declares a command that only other servers implement. A subcommand is not registered with its container. */
    static Command foreign(String name, @Nullable Command container) {
        return new Command(name, "", container);
    }

    /** Sets the Redis version that introduced the command. */
    public Command since(String version) {
        since = version;
        return this;
    }

    /** Sets the description of the time complexity. */
    public Command complexity(String text) {
        complexity = text;
        return this;
    }

    /** Sets the argument count, including the command name. A negative value {@code -n} means at least {@code n}. */
    public Command arity(int count) {
        arity = count;
        return this;
    }

    public Command flags(CommandFlag... more) {
        for (CommandFlag flag : more) {
            flags.add(flag);
            flagBits |= flag.bit();
        }
        return this;
    }

    /** Adds ACL categories beyond those derived from the flags. */
    public Command acl(AclCategory... more) {
        categories.addAll(List.of(more));
        return this;
    }

    /** Adds key specifications. */
    public Command keys(KeySpec... specs) {
        keySpecs.addAll(List.of(specs));
        return this;
    }

    /** Sets the fallback for finding keys that the specifications cannot describe. */
    public Command keyFinder(KeyFinder finder) {
        keyFinder = finder;
        return this;
    }

    /** Sets the function that computes argument-dependent command flags. */
    public Command flagFinder(FlagFinder finder) {
        flagFinder = finder;
        return this;
    }

    /** Sets which arguments are redacted. */
    public Command secrets(Secrets which) {
        secrets = which;
        return this;
    }

    /**
     * Sets the function that computes argument-dependent key flags. For example, {@code SET ... GET} also reads its
     * key.
     */
    public Command keyFlags(Function<Args, List<String>> flagsOf) {
        keyFlags = flagsOf;
        return this;
    }

    /** Sets which arguments are channels. */
    public Command channels(Channels which) {
        channels = which;
        return this;
    }

    /** Sets the command's index within its table. */
    void setNumber(int position) {
        number = position;
    }

    /** Adds command tips for COMMAND INFO. */
    public Command tips(String... words) {
        tips.addAll(List.of(words));
        return this;
    }

    /** Sets the documentation group, such as string, list, generic, connection or server. */
    public Command group(String word) {
        group = word;
        return this;
    }

    /** Sets the handler. */
    public Command runs(Handler code) {
        handler = code;
        return this;
    }

    /** Adds subcommands. Each is declared like a command, under its name without the container's. */
    public Command sub(Command... commands) {
        for (Command sub : commands) {
            Command child = new Command(sub.name, sub.summary, this);
            child.copyFrom(sub);
            if (subcommands.put(sub.name, child) != null) {
                throw new IllegalStateException("subcommand declared twice: " + name + " " + sub.name);
            }
        }
        return this;
    }

    private void copyFrom(Command other) {
        since = other.since;
        complexity = other.complexity;
        group = other.group;
        arity = other.arity;
        flagBits = other.flagBits;
        flags.addAll(other.flags);
        categories.addAll(other.categories);
        keySpecs.addAll(other.keySpecs);
        tips.addAll(other.tips);
        keyFinder = other.keyFinder;
        secrets = other.secrets;
        channels = other.channels;
        keyFlags = other.keyFlags;
        flagFinder = other.flagFinder;
        handler = other.handler;
        for (Command sub : other.subcommands.values()) {
            sub(sub);
        }
    }

    /** Returns a copy with its own statistics, so that nodes in the same JVM do not share them. */
    Command fresh() {
        Command copy = new Command(name, summary, parent);
        copy.copyFrom(this);
        return copy;
    }

    // ------------------------------------------------------------------ reading

    /** Returns the lower-case name, without the container's name for a subcommand. */
    public String name() {
        return name;
    }

    /** Returns the name, in the form {@code config|get} for a subcommand. */
    public String fullName() {
        return fullName;
    }

    public String summary() {
        return summary;
    }

    /** Returns the Redis version that introduced the command. */
    public String since() {
        return since;
    }

    /** Returns the description of the time complexity. */
    public String complexity() {
        return complexity;
    }

    /** Returns the documentation group. */
    public String group() {
        return group;
    }

    /** See {@link #arity(int)}. */
    public int arity() {
        return arity;
    }

    /** Returns whether the argument count satisfies the arity. */
    public boolean takes(int argumentCount) {
        return arity > 0 ? argumentCount == arity : argumentCount >= -arity;
    }

    public boolean has(CommandFlag flag) {
        return (flagBits & flag.bit()) != 0;
    }

    /** Returns the declared flags as a bit mask. */
    public long flagBits() {
        return flagBits;
    }

    /** Returns the flags that apply to these arguments as a bit mask. */
    public long flagBits(Args args) {
        return flagFinder == null ? flagBits : flagFinder.flagBits(args, flagBits);
    }

    public Set<CommandFlag> flags() {
        return flags;
    }

    /** Returns all ACL categories, including those derived from the flags. */
    public Set<AclCategory> categories() {
        Set<AclCategory> all = EnumSet.noneOf(AclCategory.class);
        all.addAll(categories);
        if (has(CommandFlag.WRITE)) {
            all.add(AclCategory.WRITE);
        }
        // As in Redis, read-only scripting commands have the READONLY flag but are not in @read.
        if (has(CommandFlag.READONLY) && !categories.contains(AclCategory.SCRIPTING)) {
            all.add(AclCategory.READ);
        }
        if (has(CommandFlag.ADMIN)) {
            all.add(AclCategory.ADMIN);
            all.add(AclCategory.DANGEROUS);
        }
        if (has(CommandFlag.PUBSUB)) {
            all.add(AclCategory.PUBSUB);
        }
        if (has(CommandFlag.BLOCKING)) {
            all.add(AclCategory.BLOCKING);
        }
        all.add(has(CommandFlag.FAST) ? AclCategory.FAST : AclCategory.SLOW);
        return all;
    }

    public List<KeySpec> keySpecs() {
        return keySpecs;
    }

    /** Returns the fallback for keys that {@link #keySpecs} cannot describe, or null. */
    public @Nullable KeyFinder keyFinder() {
        return keyFinder;
    }

    /** See {@link #channels(Channels)}. */
    public Channels channels() {
        return channels;
    }

    /**
     * Returns the command's index in its table. Indexes are dense, start at 0 and cover subcommands, so they suit bit
     * sets.
     */
    public int number() {
        return number;
    }

    /** Returns whether the argument is sensitive and must be shown as {@code (redacted)}. */
    public boolean isSecret(dev.vedette.commands.Args args, int argument) {
        return secrets != null && secrets.hides(args, argument);
    }

    /** Returns the container of a subcommand, or null. */
    public @Nullable Command parent() {
        return parent;
    }

    /** See {@link #keyFlags(Function)}. Returns null if the key specifications' flags always apply. */
    public @Nullable Function<Args, List<String>> keyFlags() {
        return keyFlags;
    }

    public List<String> tips() {
        return tips;
    }

    /** Returns the subcommands by name, in declaration order. */
    public Map<String, Command> subcommands() {
        return subcommands;
    }

    /** Returns the subcommand with the name, ignoring case, or null. */
    public @Nullable Command subcommand(String anyCase) {
        return subcommands.get(anyCase.toLowerCase(Locale.ROOT));
    }

    /** Returns the handler, or null for a pure container of subcommands. */
    public @Nullable Handler handler() {
        return handler;
    }

    @Override
    public String toString() {
        return fullName();
    }
}
