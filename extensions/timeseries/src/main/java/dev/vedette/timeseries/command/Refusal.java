package dev.vedette.timeseries.command;

import dev.vedette.commands.Args;
import dev.vedette.commands.Errors;
import dev.vedette.syntax.ByteText;
import java.util.Objects;

/** Ends a command with an error reply. It is thrown before the command has changed anything. */
final class Refusal extends RuntimeException {

    private static final long serialVersionUID = 1;

    /** @param error the whole reply, with its code */
    Refusal(String error) {
        super(error, null, false, false);
    }

    /** Adds the prefix of Redis's time series errors. Clients match their texts. */
    static Refusal of(String text) {
        return new Refusal("ERR TSDB: " + text);
    }

    static Refusal arity(Args args) {
        return new Refusal(Errors.arity(ByteText.lower(args.latin(0))));
    }

    String reply() {
        return Objects.requireNonNull(getMessage());
    }
}
