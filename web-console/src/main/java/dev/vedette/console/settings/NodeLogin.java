package dev.vedette.console.settings;

/** An ACL user and password, each with one byte per char. An empty user is the default user. */
public interface NodeLogin {
    String user();

    String password();
}
