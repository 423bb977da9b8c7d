package dev.vedette.store.sharding;

import dev.vedette.commands.Args;
import dev.vedette.commands.KeyPositions;
import dev.vedette.commands.KeySpec;
import dev.vedette.store.command.Command;
import java.util.Arrays;
import java.util.List;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the arguments by which a command is routed: its keys or shard channels. For most commands they form one range,
 * which is found without allocating.
 */
final class CommandKeys {

    /**
     * How one command's keys are found.
     *
     * @param first the first argument of the range, {@link #NONE} or {@link #MOVABLE}
     * @param last the last argument, or a negative index from the end
     * @param channels whether the arguments are not keys, but shard channels or the cursor of CLUSTERSCAN
     */
    record Shape(int first, int last, int step, boolean channels) {

        boolean isSingle() {
            return first > 0 && first == last;
        }
    }

    static final int NONE = 0;
    private static final int MOVABLE = -1;

    /** Indexed by {@link Command#number}, and filled on first use. */
    private @Nullable Shape[] shapes = {};

    Shape shape(Command command) {
        int number = command.number();
        if (number >= shapes.length) {
            shapes = Arrays.copyOf(shapes, number + 1);
        }
        Shape shape = shapes[number];
        if (shape == null) {
            shape = shapeOf(command);
            shapes[number] = shape;
        }
        return shape;
    }

    private static Shape shapeOf(Command command) {
        List<KeySpec> specs = command.keySpecs();
        if (specs.size() == 1 && command.keyFinder() == null) {
            KeySpec spec = specs.getFirst();
            if (spec.begin() > 0 && spec.find() instanceof KeySpec.Range range && range.limit() == 0) {
                int last = range.lastKey() < 0 ? range.lastKey() : spec.begin() + range.lastKey();
                return new Shape(spec.begin(), last, range.step(), spec.flags().equals(KeySpec.NOT_KEY));
            }
        }
        return new Shape(KeyPositions.has(command) ? MOVABLE : NONE, 0, 1, false);
    }

    /**
     * Visits the index of each routed argument. Visits nothing if the arguments are invalid; the command's handler then replies with the error.
     */
    void forEach(Command command, Args args, ObjIntConsumer<Args> visitor) {
        Shape shape = shape(command);
        if (shape.first == MOVABLE) {
            List<KeyPositions.Key> keys = KeyPositions.of(command, args);
            if (keys != null) {
                keys.forEach(key -> visitor.accept(args, key.arg()));
            }
        } else if (shape.first != NONE) {
            int last = shape.last < 0 ? args.count() + shape.last : Math.min(shape.last, args.count() - 1);
            for (int arg = shape.first; arg <= last; arg += shape.step) {
                visitor.accept(args, arg);
            }
        }
    }
}
