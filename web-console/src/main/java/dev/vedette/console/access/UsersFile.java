package dev.vedette.console.access;

import dev.vedette.console.api.Role;
import dev.vedette.file.ConfigurationFile;
import dev.vedette.file.PrivateFiles;
import dev.vedette.messages.Message;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.ConfigLines;
import dev.vedette.syntax.UnreadableTextException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The users file, with one {@code name role hash} line per user. Lines that start with # are comments.
 *
 * <p>Thread-safe. Lookups do not block; {@link #reload} and changes do. Each change rereads the file first, so manual
 * edits and comments are preserved.
 */
public final class UsersFile {

    private final @Nullable Path file;
    private volatile Map<String, Account> accounts = Map.of();
    private List<String> lines = List.of();

    /**
     * Creates an instance that is empty until the first reload or change.
     *
     * @param file null to keep users in memory only
     */
    public UsersFile(@Nullable Path file) {
        this.file = file;
    }

    Optional<Account> find(String name) {
        return Optional.ofNullable(accounts.get(name));
    }

    Collection<Account> all() {
        return accounts.values();
    }

    /** Rereads the file, and keeps the current users if that fails. A missing file counts as empty. */
    synchronized void reload() throws IOException {
        if (file == null) {
            return;
        }
        List<String> read;
        try {
            read = Files.notExists(file) ? List.of() : lines(new ConfigurationFile(file).read());
        } catch (UnreadableTextException e) {
            throw new IOException(file + ", " + e.getMessage(), e);
        } catch (IOException e) {
            throw new IOException("cannot read " + file + ": " + ConfigurationFile.reason(e), e);
        }
        accounts = parse(read);
        lines = read;
    }

    private static List<String> lines(byte[] bytes) throws UnreadableTextException {
        List<String> lines = ConfigLines.of(ByteText.of(bytes), 1).stream()
                .map(line -> ByteText.decode(line.text()))
                .toList();
        return lines.getLast().isEmpty() ? lines.subList(0, lines.size() - 1) : lines;
    }

    /** Adds a user, or replaces the user with the same name. */
    public void put(Account account) throws IOException {
        replace(account.name(), List.of(account.name() + " " + account.role().label() + " " + account.hash()));
    }

    /** Atomically changes an existing user. */
    synchronized Account update(String name, UnaryOperator<Account> change) throws IOException {
        reload();
        Account changed =
                change.apply(find(name).orElseThrow(() -> new InvalidAccount(Message.of("users.needs-password"))));
        put(changed);
        return changed;
    }

    void remove(String name) throws IOException {
        replace(name, List.of());
    }

    private synchronized void replace(String name, List<String> replacement) throws IOException {
        reload();
        List<String> next = new ArrayList<>(lines);
        int at = accounts.containsKey(name)
                ? lines.stream().map(line -> words(line)[0]).toList().indexOf(name)
                : next.size();
        if (at < next.size()) {
            next.remove(at);
        }
        next.addAll(at, replacement);
        Map<String, Account> parsed = parse(next);
        if (hasAdministrator(accounts) && !hasAdministrator(parsed)) {
            throw new InvalidAccount(Message.of("users.last-administrator"));
        }
        if (file != null) {
            try {
                PrivateFiles.createDirectories(
                        Objects.requireNonNull(file.toAbsolutePath().getParent()));
                new ConfigurationFile(file).write((String.join("\n", next) + "\n").getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                throw new IOException("cannot write " + file + ": " + ConfigurationFile.reason(e), e);
            }
        }
        lines = next;
        accounts = parsed;
    }

    private static boolean hasAdministrator(Map<String, Account> accounts) {
        return accounts.values().stream().anyMatch(account -> account.role() == Role.ADMINISTRATOR);
    }

    private static String[] words(String line) {
        return line.strip().split("\\s+");
    }

    /**
     * Parses the file. Errors give the line number but never quote the line, which may contain a plaintext password.
     */
    private Map<String, Account> parse(List<String> text) throws IOException {
        Map<String, Account> parsed = new TreeMap<>();
        for (int i = 0; i < text.size(); i++) {
            String[] words = words(text.get(i));
            if (words[0].isEmpty() || words[0].startsWith("#")) {
                continue;
            }
            String where = file + ", line " + (i + 1) + ": ";
            if (words.length != 3 || parsed.containsKey(words[0])) {
                throw new IOException(where + "expected 'NAME ROLE HASH' with a unique name");
            }
            try {
                parsed.put(words[0], new Account(words[0], Role.of(words[1]), words[2]));
            } catch (IllegalArgumentException e) {
                throw new IOException(where + e.getMessage(), e);
            }
        }
        return parsed;
    }
}
