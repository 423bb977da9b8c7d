package dev.vedette.search.engine.storage;

import dev.vedette.search.engine.fields.FieldNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.lucene.codecs.CodecUtil;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.SegmentInfos;
import org.apache.lucene.index.StandardDirectoryReader;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.store.IndexInput;
import org.apache.lucene.store.NIOFSDirectory;
import org.apache.lucene.store.NoLockFactory;
import org.apache.lucene.util.Version;

/** Copies an index's segments to and from a directory on disk. No file is mapped or stays open. */
public final class SegmentFiles {

    /** Java's Unicode tables and Lucene's stemmers affect the terms. */
    private static final Map<String, String> VERSIONS = Map.of(
            "fields", Integer.toString(FieldNames.VERSION),
            "lucene", Version.LATEST.toString(),
            "java", Integer.toString(Runtime.version().feature()));

    private SegmentFiles() {}

    /**
     * @param reader opened from a writer, with its deletions written
     * @param names the segments to copy
     */
    public static void write(DirectoryReader reader, Set<String> names, Path target, long bytesMax) throws IOException {
        // A commit in memory would keep its segments there after they have been merged.
        SegmentInfos segments =
                ((StandardDirectoryReader) reader).getSegmentInfos().clone();
        List.copyOf(segments.asList()).stream()
                .filter(segment -> !names.contains(segment.info.name))
                .forEach(segments::remove);
        requireSpace(reader.directory(), segments, bytesMax, "disk space");
        try (Directory disk = new NIOFSDirectory(target, NoLockFactory.INSTANCE)) {
            for (String file : segments.files(false)) {
                disk.copyFrom(reader.directory(), file, file, IOContext.DEFAULT);
            }
            segments.setUserData(VERSIONS, false);
            segments.commit(disk);
        }
    }

    /** Verifies the segments and adds them to the writer, which an exception leaves unchanged. */
    public static void read(Path source, IndexWriter writer, long bytesMax) throws IOException {
        try (Directory disk = new NIOFSDirectory(source, NoLockFactory.INSTANCE)) {
            for (String file : disk.listAll()) {
                try (IndexInput input = disk.openInput(file, IOContext.READONCE)) {
                    CodecUtil.checksumEntireFile(input);
                }
            }
            SegmentInfos segments = SegmentInfos.readLatestCommit(disk);
            if (!segments.getUserData().equals(VERSIONS)) {
                throw new IOException("another version wrote it");
            }
            requireSpace(disk, segments, bytesMax, "memory");
            // Fails if a file belongs to another segment.
            DirectoryReader.open(disk).close();
            writer.addIndexes(disk);
        }
    }

    private static void requireSpace(Directory directory, SegmentInfos segments, long bytesMax, String resource)
            throws IOException {
        long bytes = 0;
        for (String file : segments.files(false)) {
            bytes += directory.fileLength(file);
        }
        if (bytes > bytesMax) {
            throw new IOException("not enough spare " + resource + " for " + bytes + " bytes");
        }
    }
}
