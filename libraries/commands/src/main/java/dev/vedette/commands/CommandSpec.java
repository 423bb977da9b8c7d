package dev.vedette.commands;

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
 * The declaration of one command: its metadata for COMMAND INFO and COMMAND DOCS. Arity errors, ACL checks, key
 * positions and documentation all derive from it. Each server's subclass adds its type of handler.
 *
 * @param <C> the subclass, which the builder methods return
 */
public abstract class CommandSpec<C extends CommandSpec<C>> {

    /** A longer argument names no command, and is not decoded. */
    static final int LOOKUP_BYTES_MAX = 512;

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
        boolean hides(Args args, int argument);
    }

    private final String name;
    private String fullName;
    private final String summary;
    private @Nullable C parent;
    private String since = "1.0.0";
    private String complexity = "O(1)";
    private String group = "generic";
    private @Nullable String syntax;
    private int arity = -1;
    private long flagBits;
    private final Set<CommandFlag> flags = EnumSet.noneOf(CommandFlag.class);
    private final Set<AclCategory> categories = EnumSet.noneOf(AclCategory.class);
    private final List<KeySpec> keySpecs = new ArrayList<>();
    private final List<String> tips = new ArrayList<>();
    private final Map<String, C> subcommands = new LinkedHashMap<>();
    private @Nullable KeyFinder keyFinder;
    private @Nullable Secrets secrets;
    private Channels channels = Channels.NONE;
    private @Nullable DatabaseUse databases;
    private int number = -1;
    private @Nullable Function<Args, List<String>> keyFlags;
    private @Nullable FlagFinder flagFinder;

    /** Starts a declaration, with a lower-case name and a one-sentence summary. */
    protected CommandSpec(String name, String summary) {
        this.name = name;
        this.fullName = name;
        this.summary = summary;
    }

    /** Returns a new declaration with only this one's name, summary and handler. */
    protected abstract C blankCopy();

    @SuppressWarnings("unchecked") // Every subclass passes itself as C.
    protected final C self() {
        return (C) this;
    }

    /** Sets the Redis version that introduced the command. The default is 1.0.0. */
    public C since(String version) {
        since = version;
        return self();
    }

    /** Sets the description of the time complexity. The default is O(1). */
    public C complexity(String text) {
        complexity = text;
        return self();
    }

    /** Sets the arguments for COMMAND DOCS, in the notation of {@code command-syntax.txt}, if that file lacks the command. */
    public C syntax(String arguments) {
        syntax = arguments;
        return self();
    }

    /** Sets the argument count, including the command name. A negative value {@code -n} means at least {@code n}. */
    public C arity(int count) {
        arity = count;
        return self();
    }

    public C flags(CommandFlag... more) {
        for (CommandFlag flag : more) {
            flags.add(flag);
            flagBits |= flag.bit();
        }
        return self();
    }

    /** Adds ACL categories beyond those derived from the flags. */
    public C acl(AclCategory... more) {
        categories.addAll(List.of(more));
        return self();
    }

    /** Adds key specifications. */
    public C keys(KeySpec... specs) {
        keySpecs.addAll(List.of(specs));
        return self();
    }

    /** Sets the fallback for finding keys that the specifications cannot describe. */
    public C keyFinder(KeyFinder finder) {
        keyFinder = finder;
        return self();
    }

    /** Sets the function that computes argument-dependent command flags. */
    public C flagFinder(FlagFinder finder) {
        flagFinder = finder;
        return self();
    }

    /** Sets which arguments are redacted. */
    public C secrets(Secrets which) {
        secrets = which;
        return self();
    }

    /**
     * Sets the function that computes argument-dependent key flags. For example, {@code SET ... GET} also reads its
     * key.
     */
    public C keyFlags(Function<Args, List<String>> flagsOf) {
        keyFlags = flagsOf;
        return self();
    }

    /** Sets which arguments are channels. */
    public C channels(Channels which) {
        channels = which;
        return self();
    }

    /** Sets the databases that the command accesses other than through the client's selection. */
    public C databases(DatabaseUse use) {
        databases = use;
        return self();
    }

    /** Sets the command's index within its table. */
    void setNumber(int position) {
        number = position;
    }

    /** Adds command tips for COMMAND INFO. */
    public C tips(String... words) {
        tips.addAll(List.of(words));
        return self();
    }

    /** Sets the documentation group, such as string, list, generic, connection or server. */
    public C group(String word) {
        group = word;
        return self();
    }

    /** Adds subcommands. Each is declared like a command, under its name without the container's. */
    @SafeVarargs
    public final C sub(C... commands) {
        for (C command : commands) {
            attach(command.convert(CommandSpec::blankCopy));
        }
        return self();
    }

    private void attach(C subcommand) {
        CommandSpec<C> child = subcommand;
        child.parent = self();
        child.fullName = name + "|" + child.name;
        if (subcommands.put(child.name, subcommand) != null) {
            throw new IllegalStateException("subcommand declared twice: " + child.fullName);
        }
    }

    /**
     * Copies this declaration and its subcommands.
     *
     * @param blank creates each copy, with its name, summary and handler
     */
    public final <D extends CommandSpec<D>> D convert(Function<C, D> blank) {
        CommandSpec<D> copy = blank.apply(self());
        copy.since = since;
        copy.complexity = complexity;
        copy.group = group;
        copy.syntax = syntax;
        copy.arity = arity;
        copy.flagBits = flagBits;
        copy.flags.addAll(flags);
        copy.categories.addAll(categories);
        copy.keySpecs.addAll(keySpecs);
        copy.tips.addAll(tips);
        copy.keyFinder = keyFinder;
        copy.secrets = secrets;
        copy.channels = channels;
        copy.databases = databases;
        copy.keyFlags = keyFlags;
        copy.flagFinder = flagFinder;
        for (C subcommand : subcommands.values()) {
            copy.attach(subcommand.convert(blank));
        }
        return copy.self();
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

    /** See {@link #syntax(String)}. Returns null unless the declaration sets it. */
    public @Nullable String syntax() {
        return syntax;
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

    /** See {@link #databases(DatabaseUse)}. Returns null for most commands. */
    public @Nullable DatabaseUse databases() {
        return databases;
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
    public boolean isSecret(Args args, int argument) {
        return secrets != null && secrets.hides(args, argument);
    }

    /** Returns the container of a subcommand, or null. */
    public @Nullable C parent() {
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
    public Map<String, C> subcommands() {
        return subcommands;
    }

    /** Returns the subcommand with the name, ignoring case, or null. */
    public @Nullable C subcommand(String anyCase) {
        return subcommands.get(anyCase.toLowerCase(Locale.ROOT));
    }

    /** Returns the subcommand that argument 1 names, or null. */
    public @Nullable C subcommandIn(Args args) {
        return args.length(1) > LOOKUP_BYTES_MAX ? null : subcommand(args.text(1));
    }

    @Override
    public String toString() {
        return fullName();
    }
}
