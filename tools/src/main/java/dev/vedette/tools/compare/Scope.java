package dev.vedette.tools.compare;

/** The part of a target that must equal its source in a comparison. */
public enum Scope {
    /** All keys and function libraries. */
    EVERYTHING,
    /** Database 0, and the source's libraries. */
    FIRST_DATABASE,
    /** All databases, and the source's libraries. */
    ALL_DATABASES,
    /** The source's keys and libraries. */
    MERGED,
    /** The databases in which the source has keys. */
    DATABASES;

    boolean hasLibraries() {
        return this != DATABASES;
    }

    boolean forbidsExtraKeys(int database, boolean sourceHasKeysThere) {
        return switch (this) {
            case EVERYTHING, ALL_DATABASES -> true;
            case FIRST_DATABASE -> database == 0;
            case MERGED -> false;
            case DATABASES -> sourceHasKeysThere;
        };
    }
}
