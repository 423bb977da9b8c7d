package dev.vedette.probabilistic.bloom;

import dev.vedette.keyspace.MurmurHash;
import dev.vedette.keyspace.Value;
import dev.vedette.probabilistic.sketch.ChunkedFilter;
import dev.vedette.probabilistic.sketch.SketchBytes;
import dev.vedette.probabilistic.sketch.SketchLoader;
import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.ModuleWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** A chain of Bloom filters. When the newest one is full, a larger one with half its error rate is appended. */
final class BloomValue extends ChunkedFilter {

    // The option bits of the stored form.
    private static final int UNROUNDED = 1;
    private static final int HASH_64_BIT = 4;
    private static final int NON_SCALING = 8;

    /** The error rate underflows before a chain reaches this length. */
    private static final int LAYERS_MAX = 2048;

    private static final int HEADER_BYTES = 20;
    private static final int LAYER_HEADER_BYTES = 53;

    enum Outcome {
        ADDED,
        PRESENT,
        FULL
    }

    private final List<BloomLayer> layers = new ArrayList<>(1);
    private final int options;
    private final long expansion;
    private long items;
    private long memoryBytes = 96;
    private long hashes;

    private BloomValue(int options, long expansion, long items) {
        this.options = options;
        this.expansion = expansion;
        this.items = items;
    }

    /** Creates an empty filter. An expansion of 0 makes it non-scaling. */
    BloomValue(BloomShape shape, long expansion) {
        this(UNROUNDED | HASH_64_BIT | (expansion == 0 ? NON_SCALING : 0), expansion == 0 ? 2 : expansion, 0);
        grow(shape);
    }

    List<BloomLayer> layers() {
        return layers;
    }

    long items() {
        return items;
    }

    /** Returns the growth factor, or 0 for a non-scaling filter. */
    long expansion() {
        return (options & NON_SCALING) == 0 ? expansion : 0;
    }

    long capacity() {
        long sum = 0;
        for (BloomLayer layer : layers) {
            sum = saturatedSum(sum, layer.shape.capacity());
        }
        return sum;
    }

    /** Returns the number of bits that one item has in all sub-filters. */
    long stepsPerItem() {
        return hashes;
    }

    /** Returns the number of bits that adding one item sets. */
    long writesPerItem() {
        return layers.getLast().shape.hashes();
    }

    boolean contains(byte[] array, int offset, int length) {
        long first = MurmurHash.hash64(array, offset, length, MurmurHash.FACTOR_64);
        return inOldest(layers.size(), first, MurmurHash.hash64(array, offset, length, first));
    }

    /** Adds an item, unless it seems present or the newest sub-filter is full. */
    Outcome add(byte[] array, int offset, int length) {
        long first = MurmurHash.hash64(array, offset, length, MurmurHash.FACTOR_64);
        long step = MurmurHash.hash64(array, offset, length, first);
        BloomLayer newest = layers.getLast();
        if (newest.items >= newest.shape.capacity()) {
            return inOldest(layers.size(), first, step) ? Outcome.PRESENT : Outcome.FULL;
        }
        if (inOldest(layers.size() - 1, first, step) || !newest.add(first, step)) {
            return Outcome.PRESENT;
        }
        newest.items++;
        items = saturatedSum(items, 1);
        return Outcome.ADDED;
    }

    private boolean inOldest(int count, long first, long step) {
        for (int i = count - 1; i >= 0; i--) {
            if (layers.get(i).contains(first, step)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the dimensions of a scaling filter's next sub-filter, or null if the chain cannot be extended. */
    @Nullable
    BloomShape nextShape() {
        BloomShape newest = layers.getLast().shape;
        double errorRate = newest.errorRate() / 2;
        if (errorRate == 0 || layers.size() == LAYERS_MAX || newest.capacity() > Long.MAX_VALUE / expansion) {
            return null;
        }
        return BloomShape.of(newest.capacity() * expansion, errorRate);
    }

    void grow(BloomShape shape) {
        append(new BloomLayer(shape, newArray((int) shape.bytes(), memoryBytes), 0));
    }

    private void append(BloomLayer layer) {
        layers.add(layer);
        memoryBytes += BloomShape.LAYER_BYTES + layer.bitmap.memoryBytes();
        hashes += layer.shape.hashes();
    }

    @Override
    public String typeName() {
        return BloomType.NAME;
    }

    @Override
    public long memoryBytes() {
        return memoryBytes;
    }

    @Override
    protected BloomValue copy(boolean sharing) {
        BloomValue copy = new BloomValue(options, expansion, items);
        copy.beginCopyOf(this, sharing);
        for (BloomLayer layer : layers) {
            copy.append(new BloomLayer(layer.shape, layer.bitmap.copyFor(copy), layer.items));
        }
        return copy;
    }

    // ------------------------------------------------------------------ RDB form

    @Override
    protected void write(ModuleWriter out) throws IOException {
        out.unsigned(items);
        out.unsigned(layers.size());
        out.unsigned(options);
        out.unsigned(expansion);
        for (BloomLayer layer : layers) {
            out.unsigned(layer.shape.capacity());
            out.doubleValue(layer.shape.errorRate());
            out.unsigned(layer.shape.hashes());
            out.doubleValue(layer.shape.bitsPerItem());
            out.unsigned(layer.shape.bits());
            out.unsigned(layer.shape.log2Bits());
            layer.bitmap.write(out);
            out.unsigned(layer.items);
        }
    }

    /** Returns null for a filter with unsupported options, such as the 32-bit hash of early versions. */
    static @Nullable Value read(ModuleReader in, SketchLoader loader) throws IOException {
        long items = in.unsigned();
        long count = in.unsigned();
        long options = in.unsigned();
        long expansion = in.unsigned();
        if (!isSupported(options)) {
            return null;
        }
        if (!isValid(items, count, options, expansion)) {
            throw in.corrupt("invalid item count, sub-filter count or expansion");
        }
        BloomValue value = new BloomValue((int) options, expansion, items);
        for (int i = 0; i < count; i++) {
            long capacity = in.unsigned();
            double errorRate = in.doubleValue();
            long hashes = in.unsigned();
            double bitsPerItem = in.doubleValue();
            long bits = in.unsigned();
            long log2Bits = in.unsigned();
            SketchBytes bitmap = loader.readArray(value);
            long layerItems = in.unsigned();
            BloomShape shape =
                    new BloomShape(capacity, errorRate, hashes, bitsPerItem, bits, log2Bits, bitmap.length());
            if (!shape.isValid() || layerItems < 0) {
                throw in.corrupt("invalid dimensions of sub-filter " + i);
            }
            value.append(new BloomLayer(shape, bitmap, layerItems));
        }
        return value;
    }

    private static boolean isSupported(long options) {
        return (options & ~(UNROUNDED | NON_SCALING)) == HASH_64_BIT;
    }

    private static boolean isValid(long items, long count, long options, long expansion) {
        long expansionMin = (options & NON_SCALING) == 0 ? 1 : 0;
        return items >= 0 && count > 0 && count <= LAYERS_MAX && expansion >= expansionMin && expansion <= COUNTER_MAX;
    }

    // ------------------------------------------------------------------ chunks

    @Override
    protected List<SketchBytes> arrays() {
        return layers.stream().map(layer -> layer.bitmap).toList();
    }

    @Override
    protected byte[] header() {
        ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + layers.size() * LAYER_HEADER_BYTES)
                .order(ByteOrder.LITTLE_ENDIAN);
        out.putLong(items).putInt(layers.size()).putInt(options).putInt((int) expansion);
        for (BloomLayer layer : layers) {
            BloomShape shape = layer.shape;
            out.putLong(shape.bytes()).putLong(shape.bits()).putLong(layer.items);
            out.putDouble(shape.errorRate()).putDouble(shape.bitsPerItem());
            out.putInt((int) shape.hashes()).putLong(shape.capacity()).put((byte) shape.log2Bits());
        }
        return out.array();
    }

    /**
     * Returns the empty filter that a header describes, or null if the header is invalid or {@code allowsBytes} rejects
     * the filter's size.
     */
    static @Nullable BloomValue fromHeader(byte[] header, LongPredicate allowsBytes) {
        if (header.length < HEADER_BYTES) {
            return null;
        }
        ByteBuffer in = ByteBuffer.wrap(header).order(ByteOrder.LITTLE_ENDIAN);
        long items = in.getLong();
        int count = in.getInt();
        int options = in.getInt();
        long expansion = Integer.toUnsignedLong(in.getInt());
        if (!isSupported(options)
                || !isValid(items, count, options, expansion)
                || in.remaining() != count * LAYER_HEADER_BYTES) {
            return null;
        }
        BloomShape[] shapes = new BloomShape[count];
        long[] layerItems = new long[count];
        long totalBytes = 0;
        for (int i = 0; i < count; i++) {
            long bytes = in.getLong();
            long bits = in.getLong();
            layerItems[i] = in.getLong();
            double errorRate = in.getDouble();
            double bitsPerItem = in.getDouble();
            int hashes = in.getInt();
            long capacity = in.getLong();
            shapes[i] = new BloomShape(capacity, errorRate, hashes, bitsPerItem, bits, in.get(), bytes);
            if (!shapes[i].isValid() || layerItems[i] < 0) {
                return null;
            }
            totalBytes += shapes[i].memoryBytes();
        }
        if (!allowsBytes.test(totalBytes)) {
            return null;
        }
        BloomValue value = new BloomValue(options, expansion, items);
        for (int i = 0; i < count; i++) {
            value.grow(shapes[i]);
            value.layers.get(i).items = layerItems[i];
        }
        return value;
    }
}
