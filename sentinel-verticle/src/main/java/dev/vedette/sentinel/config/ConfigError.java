package dev.vedette.sentinel.config;

import dev.vedette.wire.resp.RedisVersion;
import org.jetbrains.annotations.ApiStatus;

/**
 * A fatal configuration error.
 *
 * @param lineNumber the 1-based line number, with command-line directives numbered after the file's lines; 0 if no
 *     single line caused the error
 * @param line the trimmed line; empty if no single line caused the error
 * @param reason the error text, matching Redis's where Redis has the same error
 */
@ApiStatus.Internal
public record ConfigError(int lineNumber, String line, String reason) {

    /** Returns the report for stderr in the format of redis-sentinel, with a trailing line feed. */
    public String message() {
        String where = lineNumber == 0
                ? ""
                : "Reading the configuration file, at line " + lineNumber + "\n>>> '" + line + "'\n";
        return "\n*** FATAL CONFIG FILE ERROR (Redis " + RedisVersion.TEXT + ") ***\n" + where + reason + "\n";
    }
}
