package dev.vedette.store.connection;

import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.command.ServerState;
import dev.vedette.store.session.Args;
import dev.vedette.store.session.Session;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Runs the commands of one file of an append-only file. Event loop. */
public final class FileFeed extends CommandFeed {

    private static final RequestParser.Limits OF_FILE = new Limits(true);
    private static final byte[] SELECT = {'S', 'E', 'L', 'E', 'C', 'T'};
    private static final int SELECT_AT = "*2\r\n$6\r\n".length();

    private @Nullable Session session;
    private Runnable resumed = () -> {};
    private long ranBytes;
    private long commandBytes;
    private boolean foreign;
    private @Nullable String problem;

    /** A feed that has run nothing. */
    public FileFeed(ServerState server, Dispatcher dispatcher) {
        super(server, dispatcher, true);
    }

    /** Tells that listener when it goes on after it was held up. */
    public void onResume(Runnable listener) {
        resumed = listener;
    }

    /** Runs the next bytes; false when nothing more can be run, as {@link #problem} tells. */
    public boolean take(byte[] bytes, int count) {
        add(bytes, count);
        server().tick();
        return run() && problem == null;
    }

    /** Why it could not go on, in Redis's words without the name of the file, or null. */
    public @Nullable String problem() {
        return problem;
    }

    /** Length of what has run, up to the last command or transaction that is whole. */
    public long ranBytes() {
        return ranBytes;
    }

    /** How much of that are commands. */
    public long commandBytes() {
        return commandBytes;
    }

    /** Whether the file, or a transaction in it, ends in the midst. */
    public boolean isCutShort() {
        return waitingBytes() > 0;
    }

    /** Whether a transaction has begun that has not ended. */
    public boolean isInTransaction() {
        return session().inTransaction();
    }

    /**
     * Whether another server has written to it. Ours selects databases in lower case, Redis in upper case, and begins with
     * that whenever it opens a file.
     */
    public boolean isForeign() {
        return foreign;
    }

    /**
     * Whether that is the beginning of a command with nothing but zeros behind it. Some file systems leave that after a power
     * cut, when they had made room for what was being written.
     */
    public static boolean isTorn(byte[] tail) {
        int end = tail.length;
        while (end > 0 && tail[end - 1] == 0) {
            end--;
        }
        RequestParser parser = new RequestParser(OF_FILE);
        return end < tail.length && parser.parse(tail, 0, end, new Args()) == RequestParser.Found.MORE;
    }

    /** Forgets what was not complete. */
    public void discard() {
        forget();
    }

    /** Goes on in the midst of a file, where that database is selected. */
    public void select(int database) {
        session().database = database;
    }

    /** The database selected at its end. */
    public int database() {
        return session().database;
    }

    @Override
    Session session() {
        Session present = session;
        if (present == null) {
            present = new Session(-1, this, server().nowMillis());
            present.kind = Session.Kind.MASTER;
            present.authenticated = true;
            session = present;
        }
        return present;
    }

    @Override
    void ran(byte[] bytes, int from, int to) {
        ranBytes += to - from;
        if (bytes[from] == '*') {
            commandBytes += to - from;
        }
        if (to - from > SELECT_AT + SELECT.length && bytes[from + SELECT_AT] == 'S') {
            foreign |=
                    Arrays.equals(bytes, from + SELECT_AT, from + SELECT_AT + SELECT.length, SELECT, 0, SELECT.length);
        }
    }

    @Override
    void broken(String error) {
        problem = "Bad file format reading the append only file";
    }

    @Override
    void refused(String error) {
        if (session().lastCommand.equals("NULL")) {
            String name =
                    error.contains("'") ? error.substring(error.indexOf('\'')).split("'", 3)[1] : "";
            problem = "Unknown command '" + name + "' reading the append only file";
        }
    }

    @Override
    public void resume() {
        run();
        resumed.run();
    }

    @Override
    public boolean isInTask() {
        return true;
    }

    @Override
    public void closeNow() {}

    @Override
    public String remoteAddress() {
        return "";
    }

    @Override
    public String localAddress() {
        return "";
    }
}
