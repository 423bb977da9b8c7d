package dev.vedette.search.engine.storage;

import dev.vedette.search.schema.IndexDefinition;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.lucene.index.ConcurrentMergeScheduler;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.MergePolicy;

/** Configures Lucene's index writers. */
public final class Writers {

    /** The caller refreshes when the writer's buffer reaches this size. Lucene's own limit is twice as high. */
    public static final int BUFFER_BYTES_MAX = 32 << 20;

    /** Held here because the log manager forgets the level of an unreferenced logger. */
    private static final Logger LUCENE_LOG = Logger.getLogger("org.apache.lucene");

    private Writers() {}

    /** Keeps Lucene's advice on JVM options off standard error, unless the application has set a level. Call before any use. */
    public static void silenceLucene() {
        if (LUCENE_LOG.getLevel() == null) {
            LUCENE_LOG.setLevel(Level.OFF);
        }
    }

    /** Opens a writer on a new {@link MemoryDirectory}, which the caller closes. Both callbacks run on a merge thread. */
    public static IndexWriter open(
            IndexDefinition definition, MergePolicy policy, Runnable merged, Consumer<Throwable> failed)
            throws IOException {
        IndexWriterConfig config = new IndexWriterConfig()
                .setOpenMode(IndexWriterConfig.OpenMode.CREATE)
                .setCodec(new IndexCodec(definition))
                .setMergePolicy(policy)
                .setMergeScheduler(new Scheduler(merged, failed))
                .setMaxFullFlushMergeWaitMillis(0)
                .setRAMBufferSizeMB(2 * (BUFFER_BYTES_MAX >> 20))
                .setUseCompoundFile(false)
                .setCommitOnClose(false);
        return new IndexWriter(new MemoryDirectory(), config);
    }

    /** Each merge has a daemon thread, which ends with it. */
    private static final class Scheduler extends ConcurrentMergeScheduler {

        /** With two threads, small merges continue during a large one. */
        private static final int THREADS = 2;

        private static final int MERGES_BEFORE_STALL = 8;

        private final Runnable merged;
        private final Consumer<Throwable> failed;

        Scheduler(Runnable merged, Consumer<Throwable> failed) {
            this.merged = merged;
            this.failed = failed;
            setMaxMergesAndThreads(MERGES_BEFORE_STALL, THREADS);
            disableAutoIOThrottle();
        }

        @Override
        protected synchronized MergeThread getMergeThread(MergeSource source, MergePolicy.OneMerge merge)
                throws IOException {
            MergeThread thread = super.getMergeThread(source, merge);
            thread.setName("vedette-search-merge");
            return thread;
        }

        /** Lucene's default is a pool whose threads would keep the JVM alive. */
        @Override
        public Executor getIntraMergeExecutor(MergePolicy.OneMerge merge) {
            return Runnable::run;
        }

        @Override
        protected void doMerge(MergeSource source, MergePolicy.OneMerge merge) throws IOException {
            super.doMerge(source, merge);
            merged.run();
        }

        @Override
        protected void handleMergeException(Throwable cause) {
            failed.accept(cause);
        }
    }
}
