package dev.vedette.store.config;

import dev.vedette.wire.resp.RedisVersion;
import org.jetbrains.annotations.ApiStatus;

/** An unusable configuration. The process reports the error and exits with status 1. */
@ApiStatus.Internal
public final class FatalConfigException extends Exception {

    private static final long serialVersionUID = 1L;

    private static final String HEAD = "\n*** FATAL CONFIG FILE ERROR (Redis " + RedisVersion.TEXT + ") ***\n";

    private final boolean logged;

    private FatalConfigException(String message, boolean logged) {
        super(message, null, false, false);
        this.logged = logged;
    }

    static FatalConfigException atLine(int number, String line, String reason) {
        return new FatalConfigException(
                HEAD + "Reading the configuration file, at line " + number + "\n>>> '" + line + "'\n" + reason + "\n",
                false);
    }

    /** Creates an error that concerns the configuration as a whole, not one line. */
    public static FatalConfigException whole(String reason) {
        return new FatalConfigException(HEAD + reason + "\n", false);
    }

    /** Creates an error that, as in Redis, is logged as a warning instead of printed to standard error. */
    public static FatalConfigException logged(String message) {
        return new FatalConfigException(message, true);
    }

    /**
     * Returns the text to log if {@link #isLogged()}, or otherwise to print verbatim, with its line endings, to
     * standard error.
     */
    public String text() {
        return String.valueOf(getMessage());
    }

    /** Returns whether the text goes to the log instead of standard error. */
    public boolean isLogged() {
        return logged;
    }
}
