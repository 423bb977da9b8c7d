package dev.vedette.json;

/** A large value that has {@link Chunk}s of its own. Only the document that allocated them may refer to it. */
sealed interface Tree extends Node permits Indexed, LongString {

    /** See {@link Rope#countReference}. */
    void countReference(int change);

    /** Returns a deep copy for another document. */
    Tree copy(Draft target);
}
