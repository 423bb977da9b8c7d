package dev.vedette.tools.host;

import dev.vedette.commands.Args;
import java.io.IOException;

/** The commands and annotations of an AOF file, one at a time. Blocks; not thread-safe. */
public interface AofCommands {

    /** The result of {@link #next}. Only a command or an annotation can be followed by another item. */
    enum Item {
        COMMAND,
        /** A line that starts with {@code #}. */
        ANNOTATION,
        END,
        /** The file ends inside the item. */
        TRUNCATED,
        MALFORMED
    }

    /** Reads the next item. */
    Item next() throws IOException;

    /** File offset of the item's first byte. */
    long offset();

    /** File offset just past the command or annotation. */
    long endOffset();

    /** The command's arguments; valid until the next call of {@link #next}. */
    Args args();

    /** The annotation including its {@code #}, or the reason why the item is malformed. */
    String text();
}
