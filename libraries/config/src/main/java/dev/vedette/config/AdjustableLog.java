package dev.vedette.config;

/** A logger whose threshold follows the {@code loglevel} directive. */
public interface AdjustableLog {

    /** Sets the threshold from a value of {@code loglevel}. */
    void setLevel(String loglevel);
}
