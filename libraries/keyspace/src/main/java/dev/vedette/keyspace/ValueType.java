package dev.vedette.keyspace;

/** The kinds of value that Redis distinguishes. */
public enum ValueType {
    STRING("string", 0),
    LIST("list", 1),
    SET("set", 2),
    ZSET("zset", 3),
    HASH("hash", 4),
    /** Any other type; {@link Value#typeName} identifies it. */
    MODULE("module", 5),
    STREAM("stream", 6);

    private final String word;
    private final int code;

    ValueType(String word, int code) {
        this.word = word;
        this.code = code;
    }

    /** Returns the type name used by TYPE and by SCAN's TYPE option. */
    public String word() {
        return word;
    }

    /** Returns Redis's number for the kind, which DEBUG DIGEST includes. */
    public int code() {
        return code;
    }
}
