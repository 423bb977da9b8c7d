package dev.vedette.tools.command;

import dev.vedette.file.ConfigurationFile;
import java.io.IOException;
import java.nio.file.FileSystemException;

/** An expected failure of a command: a message for the operator and an exit status. */
public final class ToolException extends Exception {

    public static final int DAMAGED = 1;
    public static final int USAGE = 2;
    public static final int FAILED = 3;
    public static final int REFUSED = 4;

    private static final long serialVersionUID = 1L;

    private final int status;
    private final boolean permanent;

    private ToolException(int status, String message) {
        this(status, message, status == REFUSED);
    }

    private ToolException(int status, String message, boolean permanent) {
        super(message);
        this.status = status;
        this.permanent = permanent;
    }

    public static ToolException damaged(String message) {
        return new ToolException(DAMAGED, message);
    }

    public static ToolException usage(String message) {
        return new ToolException(USAGE, message);
    }

    /** A file, network or server error. */
    public static ToolException failed(String message) {
        return new ToolException(FAILED, message);
    }

    /** Like {@link #failed(String)}, for a server's refusal that another attempt would meet too. */
    public static ToolException permanent(String message) {
        return new ToolException(FAILED, message, true);
    }

    /** A server has replied with this error. The message names the server and the command. */
    public static ToolException ofReply(String message, String error) {
        return ErrorKind.isStandardRefusal(error) || ErrorKind.of(error) == ErrorKind.LOGIN
                ? permanent(message)
                : failed(message);
    }

    /** Appends the OS error, and the file that it concerns unless the message names that already. */
    public static ToolException failed(String message, IOException cause) {
        String file = cause instanceof FileSystemException named ? named.getFile() : null;
        String where = file == null || message.endsWith(file) ? "" : file + ": ";
        return failed(message + ": " + where + ConfigurationFile.reason(cause));
    }

    public static ToolException outOfMemory() {
        return failed("out of memory; raise the limit with VEDETTE_JAVA_OPTS=-Xmx<size>");
    }

    /** The request is unsafe or cannot be honored. */
    public static ToolException refused(String message) {
        return new ToolException(REFUSED, message);
    }

    /** Returns a failure with the same exit status. */
    public ToolException withMessage(String message) {
        return new ToolException(status, message, permanent);
    }

    /** Returns true if retrying is pointless. */
    public boolean isPermanent() {
        return permanent;
    }

    public int status() {
        return status;
    }
}
