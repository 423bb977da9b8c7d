package dev.vedette.tools.backup;

import dev.vedette.syntax.ByteText;
import dev.vedette.wire.rdb.RdbReader;
import dev.vedette.wire.rdb.RdbSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/** Copies some databases and function libraries of an RDB file, and all its index definitions. */
public final class RdbExcerpt extends RdbScan {

    private final IntPredicate databases;
    private final Predicate<String> libraries;
    private boolean databaseIsWanted = true;
    private boolean recordIsWanted = true;

    public RdbExcerpt(IntPredicate databases, Predicate<String> libraries) {
        this.databases = databases;
        this.libraries = libraries;
    }

    /** Verifies the file and writes the excerpt, without a checksum. Returns false instead if it would omit nothing. */
    public boolean write(Path file, Path excerpt) throws IOException {
        try (FileChannel input = FileChannel.open(file);
                FileChannel output =
                        FileChannel.open(excerpt, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            RdbReader reader = new RdbReader(RdbSource.of(input));
            long wantedFrom = 0;
            for (long from = 0; reader.next(this); from = reader.position()) {
                if (!recordIsWanted) {
                    copy(input, wantedFrom, from, output);
                    wantedFrom = reader.position();
                }
                recordIsWanted = databaseIsWanted;
            }
            if (wantedFrom > 0) {
                copy(input, wantedFrom, reader.position() - Long.BYTES, output);
                output.write(ByteBuffer.allocate(Long.BYTES));
            }
            return wantedFrom > 0;
        }
    }

    private static void copy(FileChannel input, long from, long to, FileChannel output) throws IOException {
        for (long at = from; at < to && at < input.size(); ) {
            at += input.transferTo(at, to - at, output);
        }
    }

    @Override
    public void selectDb(int database) {
        databaseIsWanted = databases.test(database);
        recordIsWanted = databaseIsWanted;
    }

    @Override
    public void function(byte[] code) {
        recordIsWanted = libraries.test(ByteText.of(code));
    }

    @Override
    public void definitions(List<byte[][]> commands) {
        recordIsWanted = true;
    }
}
