package dev.vedette.vectorset.set;

import dev.vedette.keyspace.Value;
import dev.vedette.wire.rdb.ModuleReader;
import dev.vedette.wire.rdb.ModuleWriter;
import dev.vedette.wire.rdb.RdbString;
import java.io.IOException;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of a vector set, as in Redis. A node is written in its first version, which all of Redis 8 loads. The second
 * version adds each level's longest link, which is skipped.
 */
public final class VectorSetFormat {

    private static final int HAS_PROJECTION = 1;
    private static final int HAS_ATTRIBUTES = 2;
    private static final int NODE_VERSION_SHIFT = 24;
    private static final int NODE_VERSION_MAX = 1;
    private static final int ATTACHED_BYTES = 4096;
    /** Leaves room for the IDs of all later elements. */
    private static final long ID_MAX = Long.MAX_VALUE / 2;

    private VectorSetFormat() {}

    public static void write(VectorSet set, ModuleWriter out) throws IOException {
        Shape shape = set.shape;
        Projection projection = set.projection;
        out.unsigned(shape.dimensions());
        out.unsigned(set.count());
        out.unsigned((long) shape.m() << Byte.SIZE | shape.quantization().ordinal());
        out.unsigned((projection == null ? 0 : HAS_PROJECTION) | (set.attributeCount() == 0 ? 0 : HAS_ATTRIBUTES));
        if (projection != null) {
            out.unsigned(shape.inputDimensions());
            out.string(shape.projectionBytes(), sink -> {
                for (int i = 0; i < shape.dimensions(); i++) {
                    byte[] row = projection.row(i);
                    sink.write(row, 0, row.length);
                }
            });
        }
        for (int element = 0; element < set.count(); element++) {
            out.string(set.name(element));
            if (set.attributeCount() > 0) {
                out.string(Objects.requireNonNullElse(set.attributes(element), new byte[0]));
            }
            writeNode(set, element, out);
        }
    }

    private static void writeNode(VectorSet set, int element, ModuleWriter out) throws IOException {
        Embedding vector = set.vector(element);
        int topLevel = set.links.topLevel(element);
        out.string(vector.bytes());
        out.unsigned(3L
                + IntStream.rangeClosed(0, topLevel)
                        .map(level -> 2 + set.links.count(element, level))
                        .sum());
        out.unsigned(set.vectors.id(element));
        out.unsigned(topLevel);
        for (int level = 0; level <= topLevel; level++) {
            out.unsigned(set.links.count(element, level));
            out.unsigned(set.shape.capacity(level));
            for (long link : set.links.get(element, level)) {
                out.unsigned(set.vectors.id(Hit.element(link)));
            }
        }
        out.unsigned(vector.scale());
    }

    /** Returns null for a quantization or a flag of a later Redis. */
    public static @Nullable VectorSet read(ModuleReader in, Consumer<Value> attach) throws IOException {
        int dimensions = (int) number(in, 1, Shape.DIMENSIONS_MAX, "number of dimensions");
        long count = number(in, 1, Integer.MAX_VALUE, "number of elements");
        long options = number(in, 0, (long) Shape.M_MAX << Byte.SIZE | 0xff, "M");
        long flags = in.unsigned();
        if ((options & 0xff) >= Quantization.values().length || (flags & ~(HAS_PROJECTION | HAS_ATTRIBUTES)) != 0) {
            return null;
        }
        in.commit();
        int m = (int) (options >> Byte.SIZE);
        int inputDimensions = (flags & HAS_PROJECTION) == 0
                ? 0
                : (int) number(in, 1, Shape.DIMENSIONS_MAX, "number of input dimensions");
        VectorSet set = new VectorSet(new Shape(
                dimensions,
                inputDimensions,
                Quantization.values()[(int) options & 0xff],
                m == 0 ? Shape.M_DEFAULT : m));
        boolean attached = set.projection != null;
        if (set.projection != null) {
            attach.accept(set);
            readProjection(in, set.shape, set.projection);
        }
        for (long i = 0; i < count; i++) {
            readElement(in, set, (flags & HAS_ATTRIBUTES) != 0);
            if (!attached && set.blobBytes() > ATTACHED_BYTES) {
                attach.accept(set);
                attached = true;
            }
        }
        new LoadedGraph(set, in).resolve();
        return set;
    }

    private static long number(ModuleReader in, long least, long most, String subject) throws IOException {
        long number = in.unsigned();
        if (number < least || number > most) {
            throw in.corrupt("invalid " + subject);
        }
        return number;
    }

    private static void readProjection(ModuleReader in, Shape shape, Projection projection) throws IOException {
        RdbString matrix = in.openString();
        if (matrix.length() != shape.projectionBytes()) {
            throw in.corrupt("the projection has the wrong size");
        }
        byte[] row = new byte[shape.inputDimensions() * Float.BYTES];
        for (int i = 0; i < shape.dimensions(); i++) {
            matrix.readFully(row, 0, row.length);
            projection.addRow(row);
        }
    }

    /** Stores the IDs of the neighbours in place of the links, for {@link LoadedGraph}. */
    private static void readElement(ModuleReader in, VectorSet set, boolean hasAttributes) throws IOException {
        byte[] name = in.string();
        byte[] attributes = hasAttributes ? in.string() : new byte[0];
        byte[] vector = in.string();
        if (set.find(name) >= 0 || vector.length != set.shape.vectorBytes()) {
            throw in.corrupt("an element is repeated, or its vector has the wrong size");
        }
        long fieldsLeft = in.unsigned() - 3;
        long id = number(in, 1, ID_MAX, "node ID");
        long header =
                number(in, 0, (long) NODE_VERSION_MAX << NODE_VERSION_SHIFT | Placement.LEVEL_MAX, "node version");
        int topLevel = (int) header & 0xff;
        if (topLevel > Placement.LEVEL_MAX) {
            throw in.corrupt("invalid level");
        }
        int element = set.append(name, id, new Embedding(vector, 1, 0), topLevel);
        for (int level = 0; level <= topLevel; level++) {
            int count = (int) number(in, 0, 4L * Shape.M_MAX, "number of links");
            number(in, count, Integer.MAX_VALUE, "capacity for links");
            long[] ids = new long[count];
            for (int i = 0; i < count; i++) {
                ids[i] = in.unsigned();
            }
            set.links.set(element, level, Arrays.copyOf(ids, Math.min(count, set.shape.capacity(level))));
            fieldsLeft -= 2 + count;
            if (header >> NODE_VERSION_SHIFT > 0) {
                in.unsigned();
                fieldsLeft--;
            }
        }
        if (fieldsLeft != 0) {
            throw in.corrupt("a node has the wrong number of fields");
        }
        // Redis writes arbitrary bits for the range of the other quantizations.
        long scale = in.unsigned() & (set.shape.quantization() == Quantization.INT8 ? -1 : 0xffff_ffffL);
        set.vectors.set(element, Embedding.of(vector, scale));
        set.setAttributes(element, attributes);
    }
}
