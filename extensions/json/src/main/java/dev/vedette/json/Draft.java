package dev.vedette.json;

import dev.vedette.keyspace.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The next version of a document, during one command or load. New chunks are allocated in the document's memory. {@link
 * #close} frees those that were not committed, and those that only the previous version used. Until then, the nodes of both
 * versions are readable.
 */
final class Draft implements AutoCloseable {

    final JsonValue document;
    final Budget budget;

    private final Consumer<Value> attach;
    private final List<Chunk> allocated = new ArrayList<>();
    private @Nullable Tree replaced;

    /** @param attach moves a document's blobs off-heap */
    Draft(JsonValue document, Consumer<Value> attach, Budget budget) {
        this.document = document;
        this.attach = attach;
        this.budget = budget;
    }

    /** Returns the current version, or null for a new document. A small one is copied, because the commit overwrites it. */
    @Nullable
    Node root() {
        Node root = document.isNew() ? null : document.root();
        return root instanceof Slice ? root.flatten() : root;
    }

    /** Returns a chunk whose blob the caller fills. */
    Chunk allocate(int length, int textBytes, Tree[] trees, int entries) {
        budget.countAllocation(length);
        if (allocated.isEmpty()) {
            attach.accept(document);
        }
        Chunk chunk = new Chunk(document.allocate(length), textBytes, trees, entries);
        allocated.add(chunk);
        return chunk;
    }

    /** Returns a chunk without entries. */
    Chunk allocate(int length) {
        return allocate(length, length, Chunk.NO_TREES, 0);
    }

    /** Makes the node the document's current version. Call at most once. */
    void commit(Node root) {
        replaced = document.replaceRoot(root, attach);
        if (root instanceof Tree tree) {
            tree.countReference(1);
        }
    }

    @Override
    public void close() {
        for (Chunk chunk : allocated) {
            if (!chunk.isLive()) {
                chunk.blob.free();
            }
        }
        if (replaced != null) {
            replaced.countReference(-1);
        }
    }
}
