package dev.vedette.vectorset.set;

import dev.vedette.keyspace.Blob;
import dev.vedette.keyspace.Value;
import dev.vedette.keyspace.ValueDigest;
import dev.vedette.keyspace.ValueFeature;
import dev.vedette.keyspace.ValueMemory;
import dev.vedette.keyspace.ValueType;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** A vector set. An element's number is valid until the next removal. */
public final class VectorSet extends Value {

    public static final String TYPE_NAME = "vectorset";

    private static final AtomicLong SERIALS = new AtomicLong();
    private static final byte[] NO_ATTRIBUTES = {};
    private static final int OBJECT_BYTES = 920;
    private static final int HEAP_BYTES_PER_ELEMENT = 2;

    /** The fixed time of a comparison, and the time of about a millisecond, as numbers of compared bytes. */
    private static final int COMPARISON_COST = 300;

    private static final long LONG_COST = 8_000_000;

    final Shape shape;
    final Vectors vectors;
    final Links links;
    final @Nullable Projection projection;
    private final Names names;
    private final Strings attributes;
    private final long serial;

    /** The element at which searches start. It is on the highest level, unless removals have split that level. */
    int entry;

    private long lastId;
    private int attributeCount;

    /** Creates a set whose projection has no rows yet. */
    VectorSet(Shape shape) {
        this.shape = shape;
        serial = SERIALS.getAndIncrement();
        vectors = new Vectors(memory(), shape);
        links = new Links(memory(), shape);
        names = new Names(memory());
        attributes = new Strings(memory());
        projection = shape.inputDimensions() == 0 ? null : new Projection(memory(), shape.inputDimensions());
    }

    private VectorSet(VectorSet original, boolean successor) {
        UnaryOperator<Blob> blobs = beginCopyOf(original, successor);
        ValueMemory memory = memory();
        shape = original.shape;
        serial = successor ? original.serial : SERIALS.getAndIncrement();
        vectors = original.vectors.duplicate(memory, blobs);
        links = original.links.duplicate(memory, blobs);
        names = original.names.duplicate(memory, blobs);
        attributes = original.attributes.duplicate(memory, blobs);
        projection = original.projection == null ? null : original.projection.duplicate(memory, blobs);
        entry = original.entry;
        lastId = original.lastId;
        attributeCount = original.attributeCount;
    }

    /** @param attach moves a set with a projection off-heap, before its matrix is allocated */
    public static VectorSet create(Shape shape, Consumer<Value> attach) {
        VectorSet set = new VectorSet(shape);
        if (set.projection != null) {
            attach.accept(set);
            set.projection.generate(shape.dimensions());
        }
        return set;
    }

    public Shape shape() {
        return shape;
    }

    /** Returns the unique ID of this set, which its successors keep. */
    public long serial() {
        return serial;
    }

    public int count() {
        return vectors.size();
    }

    public long lastId() {
        return lastId;
    }

    public int attributeCount() {
        return attributeCount;
    }

    public int topLevel() {
        return links.topLevel(entry);
    }

    /** Returns the number of an element, or -1. */
    public int find(byte[] name) {
        return names.find(name);
    }

    public byte[] name(int element) {
        return names.get(element);
    }

    /** Visits the names that are not below the given one, in order, while the visitor returns true. */
    public void visitNamesFrom(byte[] name, Predicate<byte[]> visitor) {
        names.visitFrom(name, visitor);
    }

    public Embedding vector(int element) {
        return vectors.get(element);
    }

    /** Reduces a vector to the stored dimensions. Returns it unchanged without a projection. */
    public float[] project(float[] input) {
        return projection == null ? input : projection.apply(input);
    }

    public byte @Nullable [] attributes(int element) {
        return attributes.length(element) == 0 ? null : attributes.get(element);
    }

    /** An empty text removes the attributes. */
    public void setAttributes(int element, byte[] text) {
        attributeCount += Integer.signum(text.length) - Integer.signum(attributes.length(element));
        attributes.set(element, text);
    }

    /** Returns the neighbours on each of an element's levels, from the top. */
    public List<List<SimilarityQuery.Match>> neighbours(int element) {
        Vectors.Ruler ruler = vectors.from(vector(element));
        return IntStream.rangeClosed(0, links.topLevel(element))
                .mapToObj(level -> LongStream.of(links.get(element, level))
                        .mapToInt(Hit::element)
                        .mapToObj(other ->
                                new SimilarityQuery.Match(name(other), (float) ruler.score(ruler.to(other)), null))
                        .toList())
                .toList()
                .reversed();
    }

    /** Returns whether comparing this many elements would delay other clients. */
    boolean takesLong(long comparisons, long extraCost) {
        return Math.min(comparisons, count()) > LONG_COST / (shape.vectorBytes() + COMPARISON_COST + extraCost);
    }

    /** Adds an element or replaces its vector, and returns its number. */
    public int put(byte[] name, Embedding vector, Placement placement) {
        GraphEditor graph = new GraphEditor(this);
        int element = find(name);
        int[] formerNeighbours = {};
        if (element < 0) {
            element = append(name, lastId + 1, vector, placement.topLevel());
        } else {
            formerNeighbours = graph.disconnect(element);
            vectors.set(element, vector);
        }
        graph.connect(element, placement);
        graph.connectIfIsolated(element);
        IntStream.of(formerNeighbours).forEach(graph::connectIfIsolated);
        return element;
    }

    /** Adds an element without links, and returns its number. */
    int append(byte[] name, long id, Embedding vector, int topLevel) {
        int element = count();
        vectors.add(id, vector);
        links.addElement(topLevel);
        names.add(name, element);
        attributes.add(NO_ATTRIBUTES);
        lastId = Math.max(lastId, id);
        return element;
    }

    /** Removes an element. The last one takes its number. */
    public void remove(int element) {
        GraphEditor graph = new GraphEditor(this);
        int[] formerNeighbours = graph.disconnect(element);
        int last = count() - 1;
        attributeCount -= Integer.signum(attributes.length(element));
        attributes.remove(element);
        names.remove(element, last);
        links.removeElement(element);
        vectors.remove(element);
        if (entry == element || entry == last) {
            entry = element == last ? 0 : element;
        }
        IntStream.of(formerNeighbours)
                .forEach(neighbour -> graph.connectIfIsolated(neighbour == last ? element : neighbour));
    }

    @Override
    public ValueType type() {
        return ValueType.MODULE;
    }

    @Override
    public String typeName() {
        return TYPE_NAME;
    }

    @Override
    public String encoding() {
        return "raw";
    }

    @Override
    public long size() {
        return count();
    }

    @Override
    public long memoryBytes() {
        return OBJECT_BYTES + (long) count() * HEAP_BYTES_PER_ELEMENT + blobBytes();
    }

    @Override
    public Set<ValueFeature> features(long nowMillis) {
        return Set.of(ValueFeature.VECTOR_SET);
    }

    /** Leaves out the graph, which each server builds for itself. */
    @Override
    public void digest(ValueDigest digest) {
        LongStream.of(
                        shape.dimensions(),
                        shape.inputDimensions(),
                        shape.quantization().ordinal(),
                        shape.m())
                .forEach(digest::ordered);
        for (int row = 0; projection != null && row < shape.dimensions(); row++) {
            digest.ordered(projection.row(row));
        }
        for (int element = 0; element < count(); element++) {
            byte[] name = name(element);
            Embedding vector = vector(element);
            byte[] content = ByteBuffer.allocate(Long.BYTES + vector.bytes().length + attributes.length(element))
                    .putLong(vector.scale())
                    .put(vector.bytes())
                    .put(attributes.get(element))
                    .array();
            digest.field(name, 0, name.length, content, 0, content.length, -1);
        }
    }

    @Override
    public VectorSet successor() {
        return new VectorSet(this, true);
    }

    @Override
    public VectorSet copy() {
        return new VectorSet(this, false);
    }
}
