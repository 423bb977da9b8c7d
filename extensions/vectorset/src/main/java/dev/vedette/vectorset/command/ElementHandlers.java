package dev.vedette.vectorset.command;

import dev.vedette.keyspace.NotifyClass;
import dev.vedette.store.extension.ModuleCall;
import dev.vedette.store.extension.ReplyWriter;
import dev.vedette.vectorset.set.Embedding;
import dev.vedette.vectorset.set.Quantization;
import dev.vedette.vectorset.set.SimilarityQuery;
import dev.vedette.vectorset.set.VectorSet;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The commands that name one existing element. */
final class ElementHandlers {

    private ElementHandlers() {}

    private static int element(ModuleCall call, @Nullable VectorSet set) {
        return set == null ? -1 : set.find(call.args().bytes(2));
    }

    static void bulkOrNil(ReplyWriter out, byte @Nullable [] bytes) {
        if (bytes == null) {
            out.nil();
        } else {
            out.bulk(bytes);
        }
    }

    static void remove(ModuleCall call) {
        VectorSet set = Handlers.write(call);
        int element = element(call, set);
        if (set != null && element >= 0) {
            set.remove(element);
            if (set.count() == 0) {
                call.remove(1);
            }
            call.modified(1, NotifyClass.MODULE, "vrem");
        }
        call.out().bool(element >= 0);
    }

    static void setAttributes(ModuleCall call) {
        VectorSet set = Handlers.write(call);
        int element = element(call, set);
        if (set != null && element >= 0) {
            set.setAttributes(element, call.args().bytes(3));
            call.modified(1, NotifyClass.MODULE, "vsetattr");
        }
        call.out().bool(element >= 0);
    }

    static void attributes(ModuleCall call) {
        VectorSet set = Handlers.read(call);
        int element = element(call, set);
        bulkOrNil(call.out(), set == null || element < 0 ? null : set.attributes(element));
    }

    static void isMember(ModuleCall call) {
        int element = element(call, Handlers.read(call));
        call.out().bool(element >= 0);
    }

    static void vector(ModuleCall call) {
        if (!IntStream.range(3, call.argc()).allMatch(i -> call.args().is(i, "raw"))) {
            throw new Refusal("ERR invalid option");
        }
        VectorSet set = Handlers.read(call);
        int element = element(call, set);
        ReplyWriter out = call.out();
        if (set == null || element < 0) {
            out.nil();
        } else if (call.argc() > 3) {
            raw(out, set.shape().quantization(), set.vector(element));
        } else {
            out.array(set.shape().dimensions());
            for (float component : set.shape().decode(set.vector(element))) {
                out.dbl(component);
            }
        }
    }

    private static void raw(ReplyWriter out, Quantization quantization, Embedding vector) {
        boolean hasRange = quantization == Quantization.INT8;
        out.array(hasRange ? 4 : 3);
        out.simple(quantization.word());
        out.bulk(vector.bytes());
        out.dbl(vector.length());
        if (hasRange) {
            out.dbl(vector.range());
        }
    }

    static void links(ModuleCall call) {
        boolean withScores = call.argc() == 4 && call.args().is(3, "withscores");
        if (call.argc() > 3 && !withScores) {
            throw Refusal.arity(call);
        }
        VectorSet set = Handlers.read(call);
        int element = element(call, set);
        ReplyWriter out = call.out();
        if (set == null || element < 0) {
            out.nil();
            return;
        }
        List<List<SimilarityQuery.Match>> levels = set.neighbours(element);
        out.array(levels.size());
        for (List<SimilarityQuery.Match> neighbours : levels) {
            if (withScores) {
                out.map(neighbours.size());
            } else {
                out.array(neighbours.size());
            }
            for (SimilarityQuery.Match neighbour : neighbours) {
                out.bulk(neighbour.name());
                if (withScores) {
                    out.dbl(neighbour.score());
                }
            }
        }
    }
}
