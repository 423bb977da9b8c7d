package dev.vedette.console.settings;

/** A login that is not part of the options, such as one that a user has typed. */
public record Credentials(String user, String password) implements NodeLogin {

    /** Skips authentication. */
    public static final Credentials NONE = new Credentials("", "");

    /** Omits the password. */
    @Override
    public String toString() {
        return "Credentials[" + user + "]";
    }
}
