package dev.vedette.search.engine;

import dev.vedette.search.limits.MemoryBudget;
import dev.vedette.search.limits.MemoryBudget.Use;
import dev.vedette.search.schema.Attribute;
import dev.vedette.search.schema.IndexDefinition;

/** Estimates the time and memory of queued tasks, for backpressure. Guarded by the engine's lock. */
final class Backlog {

    private static final long MICROS_MAX = 200_000;

    private static final int TASK_MICROS = 5;
    private static final int TASK_BYTES = 48;
    private static final int BYTES_PER_MICRO = 25;

    /** An insertion into a graph has a fixed cost, and one that grows with the dimensions times EF_CONSTRUCTION. */
    private static final int GRAPH_MICROS = 200;

    private static final int GRAPH_ELEMENTS_PER_MICRO = 100;

    private final long graphMicros;
    private final MemoryBudget.Share memory;
    private final MemoryBudget.Share removedKeys;
    private long micros;
    private boolean backedUp;

    Backlog(IndexDefinition definition, MemoryBudget budget) {
        memory = budget.share(Use.QUEUES);
        removedKeys = budget.share(Use.KEY_NAMES);
        long sum = 0;
        for (Attribute attribute : definition.attributes()) {
            if (attribute.type() instanceof Attribute.Vector vector && attribute.hasGraph()) {
                sum += GRAPH_MICROS + (long) vector.dimensions() * vector.efConstruction() / GRAPH_ELEMENTS_PER_MICRO;
            }
        }
        graphMicros = sum;
    }

    void add(Task task) {
        count(task, 1);
        backedUp |= micros > MICROS_MAX;
    }

    void remove(Task task) {
        count(task, -1);
        backedUp &= micros > MICROS_MAX / 2;
    }

    long micros() {
        return micros;
    }

    long bytes() {
        return memory.bytes();
    }

    boolean isBackedUp() {
        return backedUp;
    }

    private void count(Task task, int sign) {
        long size = switch (task) {
            case Task.Put put -> put.document().bytes();
            case Task.Remove remove -> (long) TASK_BYTES + remove.key().length;
            case Task.Barrier _, Task.Erase _, Task.Merged _, Task.IdleCheck _ -> TASK_BYTES;
        };
        (task instanceof Task.Remove ? removedKeys : memory).add(sign * size);
        micros += sign * (TASK_MICROS + size / BYTES_PER_MICRO + (task instanceof Task.Put ? graphMicros : 0));
    }
}
