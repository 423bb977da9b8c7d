package dev.vedette.store.type.json;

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
