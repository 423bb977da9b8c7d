package dev.vedette.vectorset.command;

import dev.vedette.commands.Errors;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.vectorset.set.Shape;
import java.util.Objects;

/** Ends a command with an error reply. It is thrown before the command has changed anything. */
final class Refusal extends RuntimeException {

    private static final long serialVersionUID = 1;

    /** @param error the whole reply, with its code */
    Refusal(String error) {
        super(error, null, false, false);
    }

    static Refusal arity(ModuleCall call) {
        return new Refusal(Errors.arity(call.args().latin(0)));
    }

    static Refusal dimensions(int given, Shape shape) {
        return new Refusal("ERR Vector dimension mismatch - got " + given + " but set has " + shape.dimensions());
    }

    static Refusal inputDimensions(int given, Shape shape) {
        return new Refusal("ERR Input dimension mismatch for projection - got " + given + " but projection expects "
                + shape.inputDimensions());
    }

    String reply() {
        return Objects.requireNonNull(getMessage());
    }
}
