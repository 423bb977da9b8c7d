package dev.vedette.store.state.session;

/** The settings that a client has chosen for its own connection, with CLIENT, HELLO, MONITOR or SCRIPT DEBUG. */
public final class ClientOptions {
    /** An option that is on or off. */
    public enum Flag {
        NO_EVICT,
        NO_TOUCH,
        MONITOR,
        /** The client has used CONTROL, so it stays connected when the map changes the server's role. */
        VOTER,
        /** CLIENT CAPA REDIRECT: a replica replies with its master's address instead of running a command. */
        FOLLOWS_REDIRECTS,
        /** READONLY: a replica serves the client's reads instead of redirecting them. */
        READS_FROM_REPLICA,
        /** CLIENT IMPORT-SOURCE: in import mode, the client sees expired keys. */
        IMPORT_SOURCE,
        /** The session applies a slot migration. Unlike a master's stream, it can be slowed down. */
        SLOT_IMPORT,
        /** CLIENT REPLY OFF: only out-of-band messages are sent. */
        REPLY_OFF,
        /** CLIENT REPLY SKIP: mute the next command's reply. */
        SKIP_NEXT_REPLY,
        /** SCRIPT DEBUG is on: the changes of the client's next script will be rolled back. */
        DEBUGS_SCRIPTS;

        private int bit() {
            return 1 << ordinal();
        }
    }

    private int flags;
    private String name = "";
    private String libraryName = "";
    private String libraryVersion = "";

    /** For how many more commands, including the current one, the client may use an importing slot. */
    private int askingCommands;

    public boolean has(Flag flag) {
        return (flags & flag.bit()) != 0;
    }

    public void set(Flag flag, boolean on) {
        flags = on ? flags | flag.bit() : flags & ~flag.bit();
    }

    /** Handles RESET, which keeps the options that describe the client's software. */
    public void reset() {
        flags &= Flag.VOTER.bit() | Flag.FOLLOWS_REDIRECTS.bit();
        name = "";
        askingCommands = 0;
    }

    public void rename(String newName) {
        name = newName;
    }

    public void describeLibrary(String library, String version) {
        libraryName = library;
        libraryVersion = version;
    }

    /** Handles ASKING, which applies to the next command, or to the rest of the transaction that contains it. */
    public void beginAsking(boolean inTransaction) {
        askingCommands = inTransaction ? 1 : 2;
    }

    /** Counts a completed command or transaction against ASKING. */
    public void consumeAsking() {
        askingCommands--;
    }

    public boolean isAsking() {
        return askingCommands > 0;
    }

    /** Returns the heap bytes of the names. */
    public long heldBytes() {
        return (long) name.length() + libraryName.length() + libraryVersion.length();
    }

    public String name() {
        return name;
    }

    public String libraryName() {
        return libraryName;
    }

    public String libraryVersion() {
        return libraryVersion;
    }
}
