package dev.vedette.store.config;

import dev.vedette.commands.Args;
import dev.vedette.store.extension.Extension;
import dev.vedette.store.extension.JsonDocument;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.ServiceLoader;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The extensions of all servers in this class loader. The list never changes after its first use. Thread-safe. */
@ApiStatus.Internal
public final class InstalledExtensions {

    private static @Nullable List<Extension> installed;

    private InstalledExtensions() {}

    /**
     * Installs these extensions unless the list is in use already, and returns the list. Calling this first avoids the
     * service lookup, which opens every jar.
     */
    public static synchronized List<Extension> installOnce(Iterable<Extension> extensions) {
        if (installed == null) {
            List<Extension> found = new ArrayList<>();
            extensions.forEach(found::add);
            found.sort(Comparator.comparing(Extension::name));
            installed = List.copyOf(found);
        }
        return installed;
    }

    /** Returns the extensions, sorted by name. By default, they are the service providers on the store's class path. */
    public static synchronized List<Extension> all() {
        return installed != null
                ? installed
                : installOnce(ServiceLoader.load(Extension.class, Extension.class.getClassLoader()));
    }

    /** Returns the extensions that MODULE LIST, HELLO and INFO report. */
    public static List<Extension> modules() {
        return all().stream().filter(Extension::isModule).toList();
    }

    /** Returns whether an extension replaces a module file. The Debian takeover's checks.sh repeats these names. */
    public static boolean replace(String path) {
        return replacing(path) != null;
    }

    /** Returns the extension that replaces a module file, or null. */
    static @Nullable Extension replacing(String path) {
        Matcher file = Pattern.compile("(?:.*/)?(?:lib)?([^/]+)\\.(?:so|dylib)").matcher(path);
        return all().stream()
                .filter(extension -> file.matches() && extension.replaces(file.group(1)))
                .findFirst()
                .orElse(null);
    }

    /** Returns the reason why an extension would refuse a definition, or null. */
    public static @Nullable String definitionError(Args command) {
        for (Extension extension : all()) {
            String error = extension.definitionError(command, path -> jsonPathError(all(), path));
            if (error != null) {
                return error.replaceAll("\\p{Cntrl}", "?");
            }
        }
        return null;
    }

    /** Returns the syntax error of a JSON path, or null. */
    public static @Nullable String jsonPathError(List<Extension> extensions, String path) {
        for (Extension extension : extensions) {
            if (extension instanceof JsonDocument.PathSyntax syntax) {
                return syntax.pathError(path);
            }
        }
        return "the JSON extension is not installed";
    }

    /** Returns a notice for each {@code loadmodule} line that an extension replaces. */
    public static List<String> notices(ServerConfig config) {
        return config.moduleLines().stream()
                .map(ConfigLine::words)
                .filter(words -> words.getFirst().equals("loadmodule") && replace(words.get(1)))
                .map(words -> "Module " + words.get(1) + " is not needed: its commands are built in")
                .toList();
    }
}
