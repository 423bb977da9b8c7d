package dev.vedette.vectorset.command;

import dev.vedette.keyspace.NotifyClass;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.syntax.ByteText;
import dev.vedette.vectorset.set.Embedding;
import dev.vedette.vectorset.set.Placement;
import dev.vedette.vectorset.set.Quantization;
import dev.vedette.vectorset.set.Shape;
import dev.vedette.vectorset.set.VectorSet;
import java.util.BitSet;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One VADD command. */
final class Addition {

    private static final byte[] VSETATTR = ByteText.bytes("VSETATTR");

    private final ModuleCall call;
    private final int reducedDimensions;
    private final float[] input;
    private final byte[] name;
    /** The arguments that are not propagated. Redis cannot load an AOF with CAS, and would store an empty SETATTR. */
    private final BitSet omitted = new BitSet(0);

    private Quantization quantization = Quantization.INT8;
    private int m = Shape.M_DEFAULT;
    private int effort = Placement.EFFORT_DEFAULT;
    private byte @Nullable [] attributes;

    Addition(ModuleCall call) {
        this.call = call;
        Arguments in = new Arguments(call.args(), 2);
        reducedDimensions =
                in.takeOption("reduce") ? (int) in.integer(1, Shape.DIMENSIONS_MAX, Arguments.INVALID_VECTOR) : 0;
        input = in.vector();
        // Redis 8.0 accepts more dimensions than the input has.
        if (reducedDimensions > input.length && !call.fromMaster()) {
            throw new Refusal(Arguments.INVALID_VECTOR);
        }
        if (!in.hasNext()) {
            throw Refusal.arity(call);
        }
        name = in.bytes();
        while (in.hasNext()) {
            readOption(in);
        }
    }

    private void readOption(Arguments in) {
        if (in.takeFlag("cas")) {
            omitted.set(in.position() - 1);
        } else if (in.takeFlag("noquant")) {
            quantization = Quantization.FLOAT32;
        } else if (in.takeFlag("q8")) {
            quantization = Quantization.INT8;
        } else if (in.takeFlag("bin")) {
            quantization = Quantization.BINARY;
        } else if (in.takeOption("ef")) {
            effort = (int) in.integer(1, Arguments.EFFORT_MAX, "ERR invalid EF");
        } else if (in.takeOption("m")) {
            m = (int) in.integer(Shape.M_MIN, Shape.M_MAX, "ERR invalid M");
        } else if (in.takeOption("setattr")) {
            attributes = in.bytes();
            omitted.set(in.position() - 2, in.position(), attributes.length == 0);
        } else {
            throw new Refusal("ERR invalid option after element");
        }
    }

    void run() {
        VectorSet existing = Handlers.peek(call);
        VectorSet seen = existing == null ? create() : check(existing);
        Embedding vector = seen.shape().encode(seen.project(input));
        Placement placement = Handlers.search(
                call,
                seen,
                Placement.isLong(seen, effort),
                Placement.class,
                () -> Placement.find(seen, name, vector, effort));
        if (placement == null) {
            return;
        }
        VectorSet set = Objects.requireNonNullElse(Handlers.write(call), seen);
        int before = set.count();
        int element = set.put(name, vector, placement);
        if (attributes != null) {
            set.setAttributes(element, attributes);
        }
        if (existing == null) {
            call.put(1, set);
        }
        call.out().bool(set.count() > before);
        call.modified(1, NotifyClass.MODULE, "vadd");
        if (!omitted.isEmpty()) {
            call.propagate(IntStream.range(0, call.argc())
                    .filter(i -> !omitted.get(i))
                    .mapToObj(call.args()::bytes)
                    .toArray(byte[][]::new));
        }
        if (attributes != null && attributes.length == 0) {
            call.propagate(VSETATTR, call.args().bytes(1), name, attributes);
        }
    }

    private VectorSet create() {
        Shape shape = reducedDimensions == 0
                ? new Shape(input.length, 0, quantization, m)
                : new Shape(reducedDimensions, input.length, quantization, m);
        long bytes = shape.projectionBytes();
        if (bytes > Shape.PROJECTION_BYTES_MAX) {
            throw new Refusal("ERR the projection matrix would exceed " + Shape.PROJECTION_BYTES_MAX + " bytes");
        }
        if (bytes > 0 && !call.fromMaster() && !(call.hasRoomForValue(bytes) && call.fitsMaxMemory(bytes))) {
            throw new Refusal("OOM not enough memory for a projection matrix of " + bytes + " bytes");
        }
        return VectorSet.create(shape, call::attach);
    }

    private VectorSet check(VectorSet set) {
        Shape shape = set.shape();
        boolean projects = shape.inputDimensions() > 0;
        if (shape.quantization() != quantization) {
            throw new Refusal("ERR asked quantization mismatch with existing vector set");
        } else if (shape.m() != m) {
            throw new Refusal("ERR asked M value mismatch with existing vector set");
        } else if (shape.dimensions() != (projects ? reducedDimensions : input.length)) {
            throw Refusal.dimensions(input.length, shape);
        } else if (!projects && reducedDimensions > 0) {
            throw new Refusal("ERR cannot add projection to existing set without projection");
        } else if (projects && input.length != shape.inputDimensions()) {
            throw Refusal.inputDimensions(input.length, shape);
        }
        return set;
    }
}
