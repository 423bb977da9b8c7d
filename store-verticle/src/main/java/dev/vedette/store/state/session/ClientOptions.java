package dev.vedette.store.state.session;

/** The settings that a client has chosen for its own connection, with CLIENT, HELLO, MONITOR or SCRIPT DEBUG. */
public final class ClientOptions {
    public String name = "";
    public String libraryName = "";
    public String libraryVersion = "";
    public boolean noEvict;
    public boolean noTouch;
    public boolean monitor;

    /** The client has used CONTROL, so it stays connected when the map changes the server's role. */
    public boolean voter;
    /** CLIENT CAPA REDIRECT: a replica replies with its master's address instead of running a command. */
    public boolean followsRedirects;
    /** READONLY: a replica serves the client's reads instead of redirecting them. */
    public boolean readsFromReplica;

    /** ASKING: for how many more commands, including the current one, the client may use an importing slot. */
    public int askingCommands;
    /** CLIENT IMPORT-SOURCE: in import mode, the client sees expired keys. */
    public boolean importSource;
    /** CLIENT REPLY OFF: only out-of-band messages are sent. */
    public boolean replyOff;
    /** CLIENT REPLY SKIP: mute the next command's reply. */
    public boolean skipNextReply;
    /** SCRIPT DEBUG is on: the changes of the client's next script will be rolled back. */
    public boolean debugsScripts;
}
