package dev.vedette.acl;

import dev.vedette.commands.Args;
import dev.vedette.commands.CommandSpec;
import dev.vedette.commands.CommandTable;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An ACL user: its enabled flag, passwords and selectors.
 *
 * <p>A command is allowed only if a single selector allows all of it; the permissions of different selectors are not
 * combined. All strings are Latin-1, one byte per char.
 */
public final class User {

    private static final String HELLO_CHANNEL = "__sentinel__:hello";

    /** A user needs one of these to publish a hello. The first two are a server's commands, and the others a sentinel's. */
    private static final List<String> RECONFIGURING_COMMANDS =
            List.of("slaveof", "replicaof", "sentinel|is-master-down-by-addr", "sentinel|monitor");

    private static final long USER_BYTES = 300;
    private static final long PASSWORD_BYTES = 150;
    private static final long SELECTOR_BYTES = 400;
    private static final long RULE_BYTES = 90;

    private final String name;
    private final CommandTable<?> table;
    private final AclHost host;
    private final IntSupplier databaseCount;
    private boolean enabled;
    private boolean nopass;

    /** The skip-sanitize-payload flag. It is only reported, because every RESTORE payload is validated. */
    private boolean skipsSanitizing;

    /** SHA-256 of each password, 64 hexadecimal digits in lower case. */
    private final Set<String> passwords = new LinkedHashSet<>();
    /** The first element is the root selector. */
    private final List<Selector> selectors = new ArrayList<>();

    /** True if any selector other than the root allows everything. */
    private boolean extraUnrestricted;

    private boolean unrestricted;

    /** Creates a disabled user without permissions. */
    User(String name, CommandTable<?> table, AclHost host) {
        this.name = name;
        this.table = table;
        this.host = host;
        this.databaseCount = () -> Integer.parseInt(host.setting("databases"));
        selectors.add(newSelector());
    }

    private Selector newSelector() {
        return new Selector(table, host.setting("acl-pubsub-default").equals("allchannels"));
    }

    /** Copies everything except the name from another user. */
    void copyFrom(User other) {
        enabled = other.enabled;
        nopass = other.nopass;
        skipsSanitizing = other.skipsSanitizing;
        passwords.clear();
        passwords.addAll(other.passwords);
        selectors.clear();
        other.selectors.forEach(selector -> selectors.add(selector.copy()));
        extraUnrestricted = other.extraUnrestricted;
        unrestricted = other.unrestricted;
    }

    /** Returns a copy, so that rules can be validated before they take effect. */
    User draft() {
        User draft = new User(name, table, host);
        draft.copyFrom(this);
        return draft;
    }

    public String name() {
        return name;
    }

    public boolean isEnabled() {
        return enabled;
    }

    /** Returns true unless the user is enabled and has no password. */
    public boolean requiresLogin() {
        return !isOpen() || !isEnabled();
    }

    /** Returns true if any password is accepted (nopass). */
    public boolean isOpen() {
        return nopass;
    }

    Set<String> passwords() {
        return passwords;
    }

    /** Returns the root selector. */
    Selector root() {
        return selectors.getFirst();
    }

    /** Returns the selectors after {@link #root}. */
    List<Selector> extraSelectors() {
        return selectors.subList(1, selectors.size());
    }

    // ------------------------------------------------------------------ permission checks

    /** Returns true if the user is enabled and the password is accepted. */
    public boolean acceptsPassword(byte[] password) {
        if (!enabled) {
            return false;
        }
        return nopass || PasswordHash.isAmong(passwords, password);
    }

    /** Returns true if some selector allows everything, so that checks can be skipped. */
    public boolean isUnrestricted() {
        return unrestricted;
    }

    /** Returns the most specific reason why the command is denied with {@code database} selected, or null. */
    public @Nullable Denial check(CommandSpec<?> command, Args args, int database) {
        Selector.Failure furthest = null;
        for (Selector selector : selectors) {
            Selector.Failure failure = selector.check(command, args, database, databaseCount);
            if (failure == null) {
                return isHello(command, args) && !mayReconfigure(database)
                        ? new Denial(Denial.Reason.CHANNEL, 1, HELLO_CHANNEL, name)
                        : null;
            }
            furthest = furthest == null || failure.isMoreSpecificThan(furthest) ? failure : furthest;
        }
        int argument = Objects.requireNonNull(furthest).argument();
        return new Denial(furthest.reason(), argument, argument == 0 ? command.fullName() : args.latin(argument), name);
    }

    private static boolean isHello(CommandSpec<?> command, Args args) {
        return args.count() == 3
                && args.length(1) == HELLO_CHANNEL.length()
                && args.latin(1).equals(HELLO_CHANNEL)
                && command.fullName().equals("publish");
    }

    /** A hello requires this, because it can move the master, add a voter, and make a sentinel send its passwords to any address. */
    public boolean mayReconfigure(int database) {
        for (String name : RECONFIGURING_COMMANDS) {
            CommandSpec<?> command = table.declared(name);
            if (command != null
                    && check(command, Args.of(ByteText.bytes(List.of(name.split("\\|")))), database) == null) {
                return true;
            }
        }
        return false;
    }

    /** Returns true if a selector that allows the command also allows reading all keys. */
    public boolean readsAllKeys(CommandSpec<?> command, Args args, int database) {
        return selectors.stream()
                .anyMatch(selector ->
                        selector.readsAllKeys() && selector.check(command, args, database, databaseCount) == null);
    }

    /** Returns true if a selector that allows the command also allows reading, or writing, all keys with the prefix. */
    public boolean allowsPrefix(CommandSpec<?> command, Args args, int database, String prefix, boolean write) {
        return selectors.stream()
                .anyMatch(selector -> selector.allowsPrefix(prefix, write)
                        && selector.check(command, args, database, databaseCount) == null);
    }

    /** Returns whether a key may be read under one of the selectors that allow the command now. */
    public Predicate<byte[]> readAccess(CommandSpec<?> command, Args args, int database) {
        List<Selector> allowing = selectors.stream()
                .filter(selector -> selector.check(command, args, database, databaseCount) == null)
                .toList();
        return key -> allowing.stream().anyMatch(selector -> selector.allowsReading(key));
    }

    /** Returns true if each of the client's subscriptions is allowed by some selector. */
    boolean allowsSubscriptions(AclClient client) {
        return allowsChannels(client.channels(), false) && allowsChannels(client.patterns(), true);
    }

    private boolean allowsChannels(Collection<String> channels, boolean arePatterns) {
        return channels.stream()
                .allMatch(channel ->
                        selectors.stream().anyMatch(selector -> selector.allowsChannel(channel, arePatterns)));
    }

    // ------------------------------------------------------------------ rules

    /**
     * Applies one rule. Returns null on success, or an error and leaves the user unchanged. An empty rule is ignored.
     */
    @Nullable
    RuleError apply(String rule) {
        RuleError error = rule.isEmpty() ? null : applyToUser(rule);
        unrestricted = extraUnrestricted || root().isUnrestricted();
        return error;
    }

    private @Nullable RuleError applyToUser(String rule) {
        // Avoid a pattern switch here: its bootstrap would add several milliseconds to startup.
        AclRule read = AclRule.of(rule);
        if (read instanceof AclRule.Flag flag) {
            return applyFlag(flag);
        }
        if (read instanceof AclRule.Password(String hash, boolean add)) {
            return hash == null ? RuleError.BAD_HASH : add ? addPassword(hash) : removePassword(hash);
        }
        return read instanceof AclRule.Selector(List<String> rules) ? addSelector(rules) : root().apply(read);
    }

    private @Nullable RuleError applyFlag(AclRule.Flag flag) {
        switch (flag) {
            case ON -> enabled = true;
            case OFF -> enabled = false;
            case SKIP_SANITIZE_PAYLOAD -> skipsSanitizing = true;
            case SANITIZE_PAYLOAD -> skipsSanitizing = false;
            case NOPASS -> resetPasswords(true);
            case RESETPASS -> resetPasswords(false);
            case CLEARSELECTORS -> clearSelectors();
            case RESET -> reset();
            default -> {
                return root().apply(flag);
            }
        }
        return null;
    }

    private void reset() {
        resetPasswords(false);
        enabled = false;
        skipsSanitizing = false;
        selectors.clear();
        selectors.add(newSelector());
        extraUnrestricted = false;
    }

    private void clearSelectors() {
        extraSelectors().clear();
        extraUnrestricted = false;
    }

    private void resetPasswords(boolean open) {
        passwords.clear();
        nopass = open;
    }

    private @Nullable RuleError addPassword(String hash) {
        passwords.add(hash);
        nopass = false;
        return null;
    }

    private @Nullable RuleError removePassword(String hash) {
        return passwords.remove(hash) ? null : RuleError.NO_SUCH_PASSWORD;
    }

    private @Nullable RuleError addSelector(List<String> rules) {
        Selector selector = newSelector();
        for (String rule : rules) {
            RuleError error = selector.apply(AclRule.of(rule));
            if (error != null) {
                return error;
            }
        }
        selectors.add(selector);
        extraUnrestricted |= selector.isUnrestricted();
        return null;
    }

    // ------------------------------------------------------------------ memory

    /** Returns the approximate heap size. It does not depend on the flags, so a user can always be disabled. */
    long heapBytes() {
        long bytes = USER_BYTES + name.length() + passwords.size() * PASSWORD_BYTES;
        for (Selector selector : selectors) {
            bytes += SELECTOR_BYTES + heapBytesOfWords(selector.describe());
        }
        return bytes;
    }

    /** Returns an estimate of the heap that applying these rules would add. */
    static long heapBytesOf(List<String> rules) {
        return rules.stream()
                .mapToLong(rule -> (rule.startsWith("(") ? SELECTOR_BYTES : 0) + heapBytesOfWords(rule))
                .sum();
    }

    private static long heapBytesOfWords(String rules) {
        return rules.length()
                + RULE_BYTES * (1 + rules.chars().filter(c -> c == ' ').count());
    }

    // ------------------------------------------------------------------ description

    /** Returns the flags for ACL GETUSER. */
    List<String> flags() {
        List<String> flags = new ArrayList<>();
        flags.add(enabled ? "on" : "off");
        if (nopass) {
            flags.add("nopass");
        }
        flags.add(skipsSanitizing ? "skip-sanitize-payload" : "sanitize-payload");
        return flags;
    }

    /** Returns rules that reproduce this user, as they follow the name in a {@code user} directive. */
    String describe() {
        StringBuilder rules = new StringBuilder(String.join(" ", flags()));
        passwords.forEach(hash -> rules.append(" #").append(hash));
        rules.append(' ').append(root().describe());
        extraSelectors()
                .forEach(selector ->
                        rules.append(" (").append(quoted(selector.describe())).append(')'));
        return rules.toString();
    }

    /** Quotes a selector's rules where needed, because they are tokenized like a configuration line when read back. */
    private static String quoted(String rules) {
        return Arrays.stream(rules.split(" ", -1)).map(Quoting::word).collect(Collectors.joining(" "));
    }
}
