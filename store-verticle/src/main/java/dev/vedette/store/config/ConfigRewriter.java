package dev.vedette.store.config;

import dev.vedette.config.ConfigEditor;
import dev.vedette.config.Directive;
import dev.vedette.config.Directives;
import dev.vedette.config.Syntax.RewriteLine;
import dev.vedette.file.ConfigurationFile;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Quoting;
import dev.vedette.syntax.UnreadableTextException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Implements CONFIG REWRITE: updates the configuration file while preserving as much of its text as possible.
 *
 * <p>A directive that is missing from the file is appended if it differs from its default; see {@link ConfigEditor}.
 *
 * <p>Directives from included files are not repeated. If the current value differs from the one that a restart would
 * read, it is appended after all {@code include} lines so that it takes precedence.
 */
@ApiStatus.Internal
public final class ConfigRewriter {

    private final ConfigEditor editor;
    private final boolean forcing;

    private ConfigRewriter(String oldText, boolean forcing) throws UnreadableTextException {
        this.editor = new ConfigEditor(oldText, true);
        this.forcing = forcing;
    }

    /**
     * Rewrites a node's configuration file.
     *
     * @param accounts the current ACL as {@code user} lines without the leading keyword; ignored if {@code aclfile} is
     *     set
     * @param forcing whether to also write directives that have their default value
     * @throws IOException if the rewrite fails; {@link ConfigurationFile#reason} gives the text for the error reply
     */
    public static void rewrite(ServerConfig config, List<String> accounts, boolean forcing) throws IOException {
        Path path = config.file();
        if (path == null) {
            throw new IllegalStateException("The server is running without a config file");
        }
        ConfigurationFile file = new ConfigurationFile(path);
        String old = Files.exists(path) ? new String(file.read(), StandardCharsets.ISO_8859_1) : "";
        file.rewrite(rewritten(old, config, accounts, forcing).getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Deletes the lines in which an earlier rewrite has stored a value that is now {@linkplain ServerConfig#withhold withheld}. Blocks. */
    public static void deleteWithheld(ServerConfig config) throws IOException {
        Path path = config.file();
        if (path == null || !Files.isRegularFile(path)) {
            return;
        }
        ConfigurationFile file = new ConfigurationFile(path);
        ConfigEditor editor = new ConfigEditor(ByteText.of(file.read()), true);
        List<String> stored = Directives.ALL.stream()
                .filter(config::isWithheld)
                .map(Directive::name)
                .filter(editor::has)
                .toList();
        if (editor.isSigned() && !stored.isEmpty()) {
            stored.forEach(editor::remove);
            file.rewrite(ByteText.bytes(editor.finish()));
        }
    }

    /** Returns the rewritten content for a configuration file that contains {@code oldText}. */
    static String rewritten(String oldText, ServerConfig config, List<String> accounts, boolean forcing)
            throws UnreadableTextException {
        ConfigRewriter rewriter = new ConfigRewriter(oldText, forcing);
        ServerConfig restarted = rewriter.editor.has("include") ? readAgain(config) : null;
        for (Directive directive : Directives.ALL) {
            if (config.isWithheld(directive)) {
                rewriter.editor.remove(directive.name());
            } else if (!config.group().provides(directive) && !config.isDerived(directive.name())) {
                if (restarted != null && restarted.isIncluded(directive)) {
                    rewriter.rewriteIncluded(directive, config, restarted);
                } else {
                    rewriter.rewriteDirective(directive, config);
                }
            }
        }
        if (config.getString("aclfile").isEmpty()) {
            for (String account : accounts) {
                rewriter.editor.put("user", "user " + quoted(account), true);
            }
        }
        rewriter.editor.remove("user");
        return rewriter.editor.finish();
    }

    private void rewriteDirective(Directive directive, ServerConfig config) {
        List<RewriteLine> wanted =
                directive.syntax().rewrite(directive.name(), valueToStore(directive, config), directive.defaultValue());
        // Omitting one of these directives differs from setting it to its default value.
        boolean kept = List.of("io-threads", "repl-diskless-sync-delay").contains(directive.name())
                && config.isGiven(directive.name());
        for (RewriteLine line : wanted) {
            editor.put(
                    directive.name(),
                    line.text(),
                    line.forced() || kept || config.hasOtherDefault(directive) || forcing);
        }
        editor.remove(directive.name());
    }

    /**
     * Returns the configuration that a restart would read. Returns null if that fails, in which case includes are not
     * taken into account.
     */
    private static @Nullable ServerConfig readAgain(ServerConfig config) {
        try {
            return config.readAgain();
        } catch (FatalConfigException unreadable) {
            return null;
        }
    }

    private void rewriteIncluded(Directive directive, ServerConfig config, ServerConfig restarted) {
        String name = directive.name();
        Object value = valueToStore(directive, config);
        if (value.equals(restarted.valueOf(directive))) {
            return;
        }
        editor.remove(name);
        for (String line : directive.syntax().override(name, value, directive.defaultValue())) {
            editor.put(name, line, true);
        }
    }

    /**
     * Quotes each token as needed. ACL patterns and names may contain quote characters, which would otherwise not
     * parse.
     */
    private static String quoted(String account) {
        return Arrays.stream(account.split(" ", -1)).map(Quoting::word).collect(Collectors.joining(" "));
    }

    /** A cluster node takes its master from the map, and refuses to start with {@code replicaof}. */
    private static Object valueToStore(Directive directive, ServerConfig config) {
        return directive.name().equals("replicaof") && config.getBool("cluster-enabled")
                ? directive.defaultValue()
                : config.valueOf(directive);
    }
}
