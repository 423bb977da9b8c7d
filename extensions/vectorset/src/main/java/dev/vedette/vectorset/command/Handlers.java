package dev.vedette.vectorset.command;

import dev.vedette.commands.Errors;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.vectorset.set.VectorSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The entry point of all V commands, and the key access that they share. It turns a refusal into the reply. */
public final class Handlers {

    /** The result of a background read, which is useless if another set has taken the key. */
    private record Outcome(long serial, Object result) {}

    private Handlers() {}

    public static void run(ModuleCall call) {
        try {
            switch (call.commandName()) {
                case "vadd" -> new Addition(call).run();
                case "vsim" -> new Similarity(call).run();
                case "vrem" -> ElementHandlers.remove(call);
                case "vsetattr" -> ElementHandlers.setAttributes(call);
                case "vgetattr" -> ElementHandlers.attributes(call);
                case "vismember" -> ElementHandlers.isMember(call);
                case "vemb" -> ElementHandlers.vector(call);
                case "vlinks" -> ElementHandlers.links(call);
                case "vcard" -> SetHandlers.count(call);
                case "vdim" -> SetHandlers.dimensions(call);
                case "vinfo" -> SetHandlers.info(call);
                case "vrange" -> SetHandlers.range(call);
                case "vrandmember" -> SetHandlers.random(call);
                default -> throw new IllegalArgumentException(call.commandName());
            }
        } catch (Refusal refusal) {
            if (!call.failed()) {
                call.fail(refusal.reply());
            }
        }
    }

    static @Nullable VectorSet read(ModuleCall call) {
        return unlessFailed(call, call.read(1, VectorSet.class));
    }

    static @Nullable VectorSet write(ModuleCall call) {
        return unlessFailed(call, call.write(1, VectorSet.class));
    }

    /** Looks at the set of a write command, without replacing one that another thread reads. */
    static @Nullable VectorSet peek(ModuleCall call) {
        return unlessFailed(call, call.ofType(call.peek(1), VectorSet.class));
    }

    private static @Nullable VectorSet unlessFailed(ModuleCall call, @Nullable VectorSet set) {
        if (call.failed()) {
            throw new Refusal(Errors.WRONGTYPE);
        }
        return set;
    }

    /** Returns the result of a search. Returns null if it continues in the background; the handler must then return, and runs again later. */
    static <T> @Nullable T search(ModuleCall call, VectorSet set, boolean isLong, Class<T> type, Supplier<T> search) {
        if (call.progress() instanceof Outcome(long serial, Object result) && serial == set.serial()) {
            return type.cast(result);
        }
        boolean delaysOthers = isLong || (set.count() > 0 && call.pipelineIsLong());
        if (!delaysOthers || !call.mayBlock() || call.booleanDirective("vset-force-single-threaded-execution")) {
            return search.get();
        }
        call.repeatAfter(set, () -> new Outcome(set.serial(), search.get()));
        return null;
    }
}
