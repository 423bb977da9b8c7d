package dev.vedette.store.family.server;

import dev.vedette.store.config.InstalledExtensions;
import dev.vedette.store.extension.Extension;
import dev.vedette.store.state.extension.ExtensionStates;
import java.util.Locale;
import java.util.Set;

/** The INFO sections of the extensions. They are named and selected like those of Redis's modules, and follow all others. */
final class ExtensionInfo {

    private ExtensionInfo() {}

    /** Appends the sections that the lower-case arguments of INFO select. As in Redis, {@code all} selects none. */
    static void append(StringBuilder out, Set<String> requested, ExtensionStates states) {
        for (Extension extension : InstalledExtensions.all()) {
            String name = extension.name().toLowerCase(Locale.ROOT);
            boolean whole =
                    requested.contains("everything") || requested.contains("modules") || requested.contains(name);
            if (!whole && requested.stream().noneMatch(section -> section.startsWith(name + "_"))) {
                continue;
            }
            String prefix = extension.name() + "_";
            extension.info(states.existingState(extension.name())).forEach((section, fields) -> {
                if (whole || requested.contains(name + "_" + section)) {
                    out.append(out.isEmpty() ? "# " : "\r\n# ")
                            .append(prefix)
                            .append(section)
                            .append("\r\n");
                    fields.forEach((field, value) -> out.append(prefix)
                            .append(field)
                            .append(':')
                            .append(value)
                            .append("\r\n"));
                }
            });
        }
    }
}
