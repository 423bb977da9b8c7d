package dev.vedette.topology.migration;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.MapChange;
import dev.vedette.topology.Migration;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.function.Consumer;

/** The two ends of one migration, each around its rules, and the ordered connection between them. */
final class SimulatedMigration {

    private SimulatedMigration() {}

    /** The end on the source. It owns the connection, which a restart of either node breaks. */
    static final class Export {
        final Migration migration;
        SourceRules.Phase phase = SourceRules.Phase.OPENING;

        private final Simulation world;
        private final SimulatedNode source;
        private final SimulatedNode target;
        private final String targetStart;
        private final ArrayDeque<Runnable> toTarget = new ArrayDeque<>();
        private final ArrayDeque<SourceRules.Event> toSource = new ArrayDeque<>();
        private boolean connected = true;

        Export(Simulation world, SimulatedNode source, ClusterMap map, Migration migration) {
            this.world = world;
            this.source = source;
            this.migration = migration;
            target = world.node(Objects.requireNonNull(map.shards().get(migration.targetShardId()))
                    .leader()
                    .nodeId());
            targetStart = target.state.self().startId();
            toTarget.add(() -> target.receive(map));
            request(end -> end.open(toSource::add));
        }

        private void request(Consumer<Import> action) {
            toTarget.add(() -> {
                Import end = target.imports.get(migration.id());
                if (end == null) {
                    toSource.add(new SourceRules.Failed());
                } else {
                    action.accept(end);
                }
            });
        }

        void changed(Data.Change change) {
            BigInteger keys = change.keys().and(Data.mask(migration.slots()));
            boolean recording = phase == SourceRules.Phase.COPYING || phase == SourceRules.Phase.CATCHING_UP;
            if (recording && keys.signum() != 0) {
                request(end -> end.apply(new Data.Change(change.kind(), keys)));
            }
        }

        void tick() {
            if (phase == SourceRules.Phase.COPYING && world.chance(60)) {
                step(new SourceRules.SnapshotSent());
            } else if (world.chance(50)) {
                step(new SourceRules.CaughtUp());
            }
            if (world.faulty && world.chance(3)
                    || !target.state.self().startId().equals(targetStart)) {
                step(new SourceRules.Failed());
            }
            while (connected && !toTarget.isEmpty() && world.passes(source, target)) {
                toTarget.remove().run();
            }
            while (connected && !toSource.isEmpty() && world.passes(target, source)) {
                step(toSource.remove());
            }
        }

        void step(SourceRules.Event event) {
            SourceRules.Step step = SourceRules.step(phase, event);
            if (step.phase() != phase) {
                world.log(source + " exports " + migration.id() + ": " + step.phase());
            }
            phase = step.phase();
            step.effects().forEach(this::perform);
        }

        private void perform(SourceRules.Effect effect) {
            switch (effect) {
                case SourceRules.SendSnapshot _ -> {
                    changed(new Data.Change(Data.Kind.SET, source.data.keys.andNot(source.data.expiring)));
                    changed(new Data.Change(Data.Kind.SET_WITH_TTL, source.data.expiring));
                }
                case SourceRules.SendChanges _ -> {}
                case SourceRules.Finish _ -> request(Import::finish);
                case SourceRules.ProposeCommit(long offset) ->
                    world.propose(new MapChange.CommitMigration(
                            migration.id(), world.obeys(Rule.PROMOTE_ONLY_AT_OFFSET) ? offset : 0));
                case SourceRules.ProposeAbort _ -> world.propose(new MapChange.AbortMigration(migration.id()));
                case SourceRules.PassMap _ -> {
                    ClusterMap map = Objects.requireNonNull(source.state.map());
                    toTarget.add(() -> {
                        target.receive(map);
                        toSource.add(new SourceRules.MapPassed());
                    });
                }
                case SourceRules.Disconnect _ -> connected = false;
            }
        }
    }

    /** The end on the target. */
    static final class Import {
        private final Simulation world;
        private final SimulatedNode target;
        private final Migration migration;
        private TargetRules.State state = TargetRules.State.INITIAL;
        private Consumer<SourceRules.Event> reply = event -> {};

        Import(Simulation world, SimulatedNode target, Migration migration) {
            this.world = world;
            this.target = target;
            this.migration = migration;
        }

        void open(Consumer<SourceRules.Event> connection) {
            reply = connection;
            step(new TargetRules.Open());
        }

        void apply(Data.Change change) {
            if (state.phase() == TargetRules.Phase.RECEIVING) {
                target.write(change);
            }
        }

        void finish() {
            step(new TargetRules.Finish(target.data.offset));
        }

        void tick() {
            boolean fails = world.faulty && world.chance(1);
            step(fails ? new TargetRules.Failed() : new TargetRules.Durable(target.durableOffset()));
        }

        void step(TargetRules.Event event) {
            TargetRules.Step step = TargetRules.step(state, event);
            state = step.state();
            step.effects().forEach(this::perform);
        }

        private void perform(TargetRules.Effect effect) {
            switch (effect) {
                case TargetRules.DeleteLeftovers _ -> {
                    if (world.obeys(Rule.DELETE_LEFTOVERS_FIRST)) {
                        target.write(new Data.Change(Data.Kind.DELETE, Data.mask(migration.slots())));
                    }
                    step(new TargetRules.Cleared());
                }
                case TargetRules.Accept _ -> reply.accept(new SourceRules.Opened());
                case TargetRules.Confirm(long offset) -> reply.accept(new SourceRules.Confirmed(offset));
                case TargetRules.Refuse _ -> reply.accept(new SourceRules.Failed());
                case TargetRules.ProposeAbort _ -> world.propose(new MapChange.AbortMigration(migration.id()));
            }
        }
    }
}
