package dev.vedette.store.family.acl;

import dev.vedette.acl.AclRule;
import dev.vedette.acl.PasswordHash;
import dev.vedette.commands.Args;
import dev.vedette.store.command.Command;
import dev.vedette.store.session.Account;
import dev.vedette.store.session.ByteKey;
import dev.vedette.syntax.Quoting;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An ACL user: its enabled flag, passwords and selectors.
 *
 * <p>A command is allowed only if a single selector allows all of it; the permissions of different selectors are not
 * combined. All strings are Latin-1, one byte per char.
 */
final class User implements Account {

    /**
     * The sanitize-payload flag. It is stored and reported but has no effect, because every RESTORE payload is
     * validated.
     */
    private enum Sanitizing {
        UNSET,
        SKIP,
        DO
    }

    private final String name;
    private final CommandCatalog catalog;
    private final BooleanSupplier allChannelsByDefault;
    private boolean enabled;
    private boolean nopass;
    private Sanitizing sanitizing = Sanitizing.UNSET;
    /** SHA-256 of each password, 64 hexadecimal digits in lower case. */
    private final Set<String> passwords = new LinkedHashSet<>();
    /** The first element is the root selector. */
    private final List<Selector> selectors = new ArrayList<>();

    /** True if any selector other than the root allows everything. */
    private boolean extraUnrestricted;

    private boolean unrestricted;

    /**
     * Creates a disabled user without permissions.
     *
     * @param allChannelsByDefault whether a new selector allows all channels (acl-pubsub-default)
     */
    User(String name, CommandCatalog catalog, BooleanSupplier allChannelsByDefault) {
        this.name = name;
        this.catalog = catalog;
        this.allChannelsByDefault = allChannelsByDefault;
        selectors.add(newSelector());
    }

    private Selector newSelector() {
        return new Selector(catalog, allChannelsByDefault.getAsBoolean());
    }

    /** Copies everything except the name from another user. */
    void copyFrom(User other) {
        enabled = other.enabled;
        nopass = other.nopass;
        sanitizing = other.sanitizing;
        passwords.clear();
        passwords.addAll(other.passwords);
        selectors.clear();
        other.selectors.forEach(selector -> selectors.add(selector.copy()));
        extraUnrestricted = other.extraUnrestricted;
        unrestricted = other.unrestricted;
    }

    /** Returns a copy, so that rules can be validated before they take effect. */
    User draft() {
        User draft = new User(name, catalog, allChannelsByDefault);
        draft.copyFrom(this);
        return draft;
    }

    @Override
    public String name() {
        return name;
    }

    boolean isEnabled() {
        return enabled;
    }

    @Override
    public boolean requiresLogin() {
        return !isOpen() || !isEnabled();
    }

    /** Returns true if any password is accepted (nopass). */
    boolean isOpen() {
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
    boolean acceptsPassword(byte[] password) {
        if (!enabled) {
            return false;
        }
        return nopass || PasswordHash.isAmong(passwords, password);
    }

    /** Returns true if some selector allows everything, so that checks can be skipped. */
    boolean isUnrestricted() {
        return unrestricted;
    }

    /** Returns the most specific reason why the command is denied, or null if it is allowed. */
    @Nullable
    Denial check(Command command, Args args) {
        Denial furthest = Denial.COMMAND;
        for (Selector selector : selectors) {
            Denial denial = selector.check(command, args);
            if (denial == null) {
                return null;
            }
            furthest = denial.isMoreSpecificThan(furthest) ? denial : furthest;
        }
        return furthest;
    }

    /** Returns true if a selector that allows the command also allows reading all keys. */
    boolean readsAllKeys(Command command, Args args) {
        return selectors.stream()
                .anyMatch(selector -> selector.readsAllKeys() && selector.check(command, args) == null);
    }

    boolean allowsAllChannels() {
        return selectors.stream().anyMatch(Selector::allowsAllChannels);
    }

    /** Returns the channel patterns of all selectors. */
    Set<ByteKey> channels() {
        Set<ByteKey> all = new LinkedHashSet<>();
        selectors.forEach(selector -> all.addAll(selector.channels()));
        return all;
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
            case SKIP_SANITIZE_PAYLOAD -> sanitizing = Sanitizing.SKIP;
            case SANITIZE_PAYLOAD -> sanitizing = Sanitizing.DO;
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
        sanitizing = Sanitizing.DO;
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

    // ------------------------------------------------------------------ description

    /** Returns the flags for ACL GETUSER. */
    List<String> flags() {
        List<String> flags = new ArrayList<>();
        flags.add(enabled ? "on" : "off");
        if (nopass) {
            flags.add("nopass");
        }
        switch (sanitizing) {
            case SKIP -> flags.add("skip-sanitize-payload");
            case DO -> flags.add("sanitize-payload");
            case UNSET -> {}
        }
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
