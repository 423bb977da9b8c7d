package dev.vedette.search.engine.storage;

import dev.vedette.search.limits.MemoryBudget;
import dev.vedette.search.schema.IndexDefinition;
import java.io.IOException;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.MergePolicy;

/** Configures Lucene's index writers. */
public final class Writers {

    /** Only a safeguard: the caller refreshes earlier, as the budget demands. */
    private static final int BUFFER_MEGABYTES = 64;

    /** Held here because the log manager forgets the level of an unreferenced logger. */
    private static final Logger LUCENE_LOG = Logger.getLogger("org.apache.lucene");

    private Writers() {}

    /** Keeps Lucene's advice on JVM options off standard error, unless the application has set a level. Call before any use. */
    public static void silenceLucene() {
        if (LUCENE_LOG.getLevel() == null) {
            LUCENE_LOG.setLevel(Level.OFF);
        }
    }

    /** Opens a writer on a new {@link MemoryDirectory}, which the caller closes. */
    public static IndexWriter open(IndexDefinition definition, MergePolicy policy, Merges merges, MemoryBudget budget)
            throws IOException {
        IndexWriterConfig config = new IndexWriterConfig()
                .setOpenMode(IndexWriterConfig.OpenMode.CREATE)
                .setCodec(new IndexCodec(definition))
                .setMergePolicy(policy)
                .setMergeScheduler(merges)
                .setMaxFullFlushMergeWaitMillis(0)
                .setRAMBufferSizeMB(BUFFER_MEGABYTES)
                .setUseCompoundFile(false)
                .setCommitOnClose(false);
        return new IndexWriter(new MemoryDirectory(budget), config);
    }
}
