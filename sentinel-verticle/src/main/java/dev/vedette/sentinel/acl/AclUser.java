package dev.vedette.sentinel.acl;

import dev.vedette.acl.AclRule;
import dev.vedette.acl.PasswordHash;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Glob;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** An ACL user: a name, passwords and permission rules. The rules apply in the order in which they were given. */
public final class AclUser {

    /** All categories of Redis 7.0, in the order of ACL CAT. */
    public static final List<String> CATEGORIES = List.of(
            "keyspace",
            "read",
            "write",
            "set",
            "sortedset",
            "list",
            "hash",
            "string",
            "bitmap",
            "hyperloglog",
            "geo",
            "stream",
            "pubsub",
            "admin",
            "fast",
            "slow",
            "blocking",
            "dangerous",
            "connection",
            "transaction",
            "scripting");

    private static final String UNKNOWN_NAME = "Unknown command or category name in ACL";
    private static final String SYNTAX = "Syntax error";
    private static final String BAD_HASH =
            "The password hash must be exactly 64 characters and contain only lowercase hexadecimal characters";
    private static final String KEYS_AFTER_ALL = "Adding a pattern after the * pattern (or the 'allkeys' flag) is not"
            + " valid and does not have any effect. Try 'resetkeys' to start with an empty list of patterns";
    private static final String CHANNELS_AFTER_ALL = "Adding a pattern after the * pattern (or the 'allchannels' flag)"
            + " is not valid and does not have any effect. Try 'resetchannels' to start with an empty list of channels";
    private static final String NO_SUCH_PASSWORD = "The password you are trying to remove from the user does not exist";

    private final String name;
    private final CommandNames commands;
    private boolean enabled;
    private boolean noPassword;
    private final Set<String> passwordHashes = new LinkedHashSet<>();
    private boolean allKeys;
    /** Stored for display only, because a sentinel has no keys. */
    private final Set<String> keyRules = new LinkedHashSet<>();

    private boolean allChannels;
    private final Set<String> channelPatterns = new LinkedHashSet<>();
    private boolean allCommands;
    /**
     * Overrides of {@link #allCommands}. Maps {@code @category}, {@code command} or {@code command|sub} to true if it
     * is allowed.
     */
    private final Map<String, Boolean> commandRules = new LinkedHashMap<>();

    AclUser(String name, CommandNames commands, boolean allChannels) {
        this.name = name;
        this.commands = commands;
        this.allChannels = allChannels;
    }

    AclUser copy() {
        AclUser copy = new AclUser(name, commands, allChannels);
        copy.enabled = enabled;
        copy.noPassword = noPassword;
        copy.passwordHashes.addAll(passwordHashes);
        copy.allKeys = allKeys;
        copy.keyRules.addAll(keyRules);
        copy.channelPatterns.addAll(channelPatterns);
        copy.allCommands = allCommands;
        copy.commandRules.putAll(commandRules);
        return copy;
    }

    /** Returns the case-sensitive user name. */
    public String name() {
        return name;
    }

    /** Returns true if the user may authenticate. */
    public boolean enabled() {
        return enabled;
    }

    /** Returns true if the user has {@code nopass}, which accepts any password. */
    public boolean noPassword() {
        return noPassword;
    }

    /** Returns the SHA-256 hash of each password, in hexadecimal. */
    public Set<String> passwordHashes() {
        return Set.copyOf(passwordHashes);
    }

    /** Returns true if the user is enabled and the password is valid. The comparison takes constant time. */
    public boolean accepts(String password) {
        return enabled && (noPassword || PasswordHash.isAmong(passwordHashes, ByteText.bytes(password)));
    }

    /** Returns true if the user may run the command. A subcommand is named {@code container|sub}. */
    public boolean mayRun(String command) {
        boolean may = allCommands;
        int bar = command.indexOf('|');
        String container = bar < 0 ? command : command.substring(0, bar);
        Set<String> categories = commands.categoriesOf(command);
        for (Map.Entry<String, Boolean> rule : commandRules.entrySet()) {
            String about = rule.getKey();
            boolean matches = about.startsWith("@")
                    ? categories.contains(about.substring(1))
                    : about.equals(command) || about.equals(container);
            if (matches) {
                may = rule.getValue();
            }
        }
        return may;
    }

    /**
     * Returns true if the user may use the channel.
     *
     * @param literal true for a PSUBSCRIBE pattern, which must equal one of the user's channel patterns
     */
    public boolean mayUseChannel(String channel, boolean literal) {
        return allChannels
                || channelPatterns.stream()
                        .anyMatch(pattern -> literal ? pattern.equals(channel) : Glob.matches(pattern, channel, false));
    }

    /**
     * Applies one ACL rule.
     *
     * @return Redis's error text, or empty on success
     */
    Optional<String> apply(String rule) {
        return switch (AclRule.of(rule)) {
            case AclRule.Flag flag -> {
                apply(flag);
                yield Optional.empty();
            }
            case AclRule.Password(String hash, boolean add) -> {
                if (hash == null) {
                    yield Optional.of(BAD_HASH);
                }
                yield add ? addPassword(hash) : removePassword(hash);
            }
            case AclRule.Keys keys -> addKeys(keys);
            case AclRule.Channels channels -> addChannels(channels);
            case AclRule.Commands(String about, boolean allow) -> addCommandRule(ByteText.lower(about), allow);
            case AclRule.Selector selector -> Optional.of(SYNTAX);
            case AclRule.Unknown unknown -> rule.isEmpty() ? Optional.empty() : Optional.of(SYNTAX);
        };
    }

    private void apply(AclRule.Flag flag) {
        switch (flag) {
            case ON -> enabled = true;
            case OFF -> enabled = false;
            case NOPASS -> resetPasswords(true);
            case RESETPASS -> resetPasswords(false);
            case ALLKEYS -> resetKeys(true);
            case RESETKEYS -> resetKeys(false);
            case ALLCHANNELS -> resetChannels(true);
            case RESETCHANNELS -> resetChannels(false);
            case ALLCOMMANDS -> resetCommands(true);
            case NOCOMMANDS -> resetCommands(false);
            case RESET -> {
                enabled = false;
                resetPasswords(false);
                resetKeys(false);
                resetChannels(false);
                resetCommands(false);
            }
            // Accepted but ignored: a sentinel has no dump payloads or selectors.
            case SANITIZE_PAYLOAD, SKIP_SANITIZE_PAYLOAD, CLEARSELECTORS -> {}
        }
    }

    private void resetPasswords(boolean open) {
        noPassword = open;
        passwordHashes.clear();
    }

    private void resetKeys(boolean all) {
        allKeys = all;
        keyRules.clear();
    }

    private void resetChannels(boolean all) {
        allChannels = all;
        channelPatterns.clear();
    }

    private void resetCommands(boolean all) {
        allCommands = all;
        commandRules.clear();
    }

    private Optional<String> addPassword(String hash) {
        passwordHashes.add(hash);
        noPassword = false;
        return Optional.empty();
    }

    private Optional<String> removePassword(String hash) {
        return passwordHashes.remove(hash) ? Optional.empty() : Optional.of(NO_SUCH_PASSWORD);
    }

    private Optional<String> addKeys(AclRule.Keys keys) {
        if (allKeys) {
            return Optional.of(KEYS_AFTER_ALL);
        }
        return keys.isWellFormed() ? add(keyRules, keys.text()) : Optional.of(SYNTAX);
    }

    private Optional<String> addChannels(AclRule.Channels channels) {
        if (allChannels) {
            return Optional.of(CHANNELS_AFTER_ALL);
        }
        return channels.isWellFormed() ? add(channelPatterns, channels.pattern()) : Optional.of(SYNTAX);
    }

    private static Optional<String> add(Set<String> patterns, String pattern) {
        patterns.add(pattern);
        return Optional.empty();
    }

    private Optional<String> addCommandRule(String about, boolean allow) {
        boolean known = about.startsWith("@")
                ? CATEGORIES.contains(about.substring(1))
                : commands.all().contains(about);
        if (!known) {
            return Optional.of(UNKNOWN_NAME);
        }
        // A rule for a whole command replaces earlier rules for its subcommands. The newest rule goes last.
        commandRules.keySet().removeIf(old -> old.equals(about) || old.startsWith(about + "|"));
        commandRules.put(about, allow);
        return Optional.empty();
    }

    /** Returns the flags as ACL GETUSER lists them. */
    public List<String> flags() {
        List<String> flags = new ArrayList<>(List.of(enabled ? "on" : "off"));
        if (noPassword) {
            flags.add("nopass");
        }
        return flags;
    }

    /** Returns the command rules as ACL GETUSER shows them, for example {@code -@all +ping}. */
    public String commandRules() {
        StringBuilder text = new StringBuilder(allCommands ? "+@all" : "-@all");
        commandRules.forEach(
                (about, allow) -> text.append(' ').append(allow ? '+' : '-').append(about));
        return text.toString();
    }

    /** Returns the key patterns as ACL GETUSER shows them. */
    public String keyRules() {
        return allKeys ? "~*" : String.join(" ", keyRules);
    }

    /** Returns the channel patterns as ACL GETUSER shows them. */
    public String channelRules() {
        return allChannels
                ? "&*"
                : String.join(" ", channelPatterns.stream().map(p -> "&" + p).toList());
    }

    /** Returns the user's declaration for ACL LIST and the config file: the name, then the rules. */
    public List<String> words() {
        List<String> words = new ArrayList<>(List.of(name, enabled ? "on" : "off"));
        if (noPassword) {
            words.add("nopass");
        }
        passwordHashes.forEach(hash -> words.add("#" + hash));
        addNonEmpty(words, keyRules());
        if (!allChannels) {
            words.add("resetchannels");
        }
        addNonEmpty(words, channelRules());
        addNonEmpty(words, commandRules());
        return words;
    }

    private static void addNonEmpty(List<String> words, String rules) {
        if (!rules.isEmpty()) {
            words.addAll(List.of(rules.split(" ")));
        }
    }
}
