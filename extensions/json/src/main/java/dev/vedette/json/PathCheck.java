package dev.vedette.json;

import dev.vedette.commands.Errors;
import org.jspecify.annotations.Nullable;

/** Validates paths for other extensions. It is separate from {@link JsonExtension}, so that start-up loads no parser class. */
final class PathCheck {

    private PathCheck() {}

    /** Returns null if the path is valid. */
    static @Nullable String error(String path) {
        try {
            new Budget(false, _ -> true, _ -> true).checkPathLength(path.length());
            Path.parse(path);
            return null;
        } catch (Refusal invalid) {
            return Errors.withoutCode(invalid.reply());
        }
    }
}
