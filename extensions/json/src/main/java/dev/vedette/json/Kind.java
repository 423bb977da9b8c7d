package dev.vedette.json;

/** The kinds of JSON values. */
enum Kind {
    NULL,
    BOOLEAN,
    NUMBER,
    STRING,
    ARRAY,
    OBJECT;

    boolean isContainer() {
        return this == ARRAY || this == OBJECT;
    }
}
