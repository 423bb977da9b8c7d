package dev.vedette.system.interop;

import dev.vedette.testkit.Maker;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * The actions on a tree of replicas. They depend only on the seed.
 *
 * @param makers each server's implementation; server 0 is the initial master
 * @param steps the actions, in order
 */
record TreePlan(List<Maker> makers, List<Step> steps) {

    /** The number of servers. */
    static final int SERVERS = 5;

    private static final int STEPS = 20;
    private static final int COMMANDS_MAX = 600;

    /** One action. Servers are identified by index. */
    sealed interface Step {
        /** Sends commands to the master. The replies are read later. */
        record Write(int commands) implements Step {}

        /** Kills a replica's link, at either end. */
        record Cut(int replica, boolean atMaster) implements Step {}

        /** Attaches a replica to another server that is not below it. */
        record Move(int replica, int master) implements Step {}

        /** Restarts a server with SHUTDOWN SAVE. */
        record Restart(int server) implements Step {}

        /** Kills a replica, and restarts it from its last dump, if any. */
        record Kill(int replica) implements Step {}

        /** A replica becomes the master, and the old master its replica. */
        record Promote(int replica) implements Step {}

        /** Pauses a replica with SIGSTOP. */
        record Freeze(int replica) implements Step {}

        /** Resumes the paused replica. */
        record Thaw(int replica) implements Step {}

        /** Waits until all replicas have caught up, then takes a step that must not cause a full sync. */
        record Quietly(Step step) implements Step {}
    }

    static TreePlan of(long seed) {
        return new Planner(seed).plan();
    }

    /** Tracks the topology while the plan is generated. */
    private static final class Planner {
        private final Random random;
        private final boolean mixed;
        private final int[] masters = new int[SERVERS];
        private int master;
        private int frozen = -1;

        Planner(long seed) {
            random = new Random(seed);
            mixed = seed % 2 == 0;
        }

        TreePlan plan() {
            List<Maker> makers = new ArrayList<>();
            for (int i = 0; i < SERVERS; i++) {
                makers.add(mixed && random.nextInt(5) < 2 ? Maker.REDIS : Maker.VEDETTE);
            }
            List<Step> steps = new ArrayList<>();
            steps.add(new Step.Move(1, 0));
            for (int i = 2; i < SERVERS; i++) {
                steps.add(move(i, random.nextInt(i)));
            }
            while (steps.size() < STEPS) {
                if (random.nextInt(3) > 0) {
                    steps.add(new Step.Write(1 + random.nextInt(COMMANDS_MAX)));
                }
                steps.add(fault());
            }
            if (frozen >= 0) {
                steps.add(new Step.Thaw(frozen));
            }
            return new TreePlan(List.copyOf(makers), List.copyOf(steps));
        }

        private Step fault() {
            if (frozen >= 0 && random.nextInt(2) == 0) {
                int thawed = frozen;
                frozen = -1;
                return new Step.Thaw(thawed);
            }
            int replica = anyReplica();
            boolean quietly = frozen < 0 && random.nextInt(2) == 0;
            return switch (random.nextInt(10)) {
                case 0, 1 -> quietly(quietly, cut(replica, random.nextBoolean()));
                case 2, 3 -> quietly(quietly, move(replica, anyNotBelow(replica)));
                case 4 -> quietly(quietly && isLeaf(replica), new Step.Restart(replica));
                case 5 -> new Step.Restart(frozen < 0 ? master : replica);
                case 6 -> new Step.Kill(replica);
                case 7, 8 -> quietly(quietly, promote(replica));
                default -> frozen < 0 ? freeze(replica) : cut(replica, true);
            };
        }

        private static Step quietly(boolean yes, Step step) {
            return yes ? new Step.Quietly(step) : step;
        }

        /** A paused master cannot run CLIENT KILL. */
        private Step cut(int replica, boolean atMaster) {
            return new Step.Cut(replica, atMaster && masters[replica] != frozen);
        }

        private Step move(int replica, int to) {
            masters[replica] = to;
            return new Step.Move(replica, to);
        }

        private Step promote(int replica) {
            masters[master] = replica;
            master = replica;
            return new Step.Promote(replica);
        }

        private Step freeze(int replica) {
            frozen = replica;
            return new Step.Freeze(replica);
        }

        private int anyReplica() {
            return any(IntStream.range(0, SERVERS).filter(i -> i != master && i != frozen));
        }

        private int anyNotBelow(int replica) {
            return any(IntStream.range(0, SERVERS).filter(i -> !isBelow(i, replica)));
        }

        private int any(IntStream those) {
            int[] all = those.toArray();
            return all[random.nextInt(all.length)];
        }

        /** Returns whether {@code server} is {@code above} or replicates through it. */
        private boolean isBelow(int server, int above) {
            int at = server;
            while (at != above && at != master) {
                at = masters[at];
            }
            return at == above;
        }

        private boolean isLeaf(int replica) {
            return IntStream.range(0, SERVERS).noneMatch(i -> i != master && masters[i] == replica);
        }
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(makers.toString());
        for (Step step : steps) {
            text.append("\n  ").append(step);
        }
        return text.toString();
    }
}
