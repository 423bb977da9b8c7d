package dev.vedette.system.transfer;

import dev.vedette.testkit.Round;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** One fault at one point of a tool's run. The seed selects the data, the tool's options and the details of the fault. */
record Interruption(Route route, Point point, Fault fault, long seed) {
    /** The points of a run, in order, with the start of the line that the tool prints there. */
    enum Point {
        CHECK("[1/5]"),
        KEEP("[2/5]"),
        COPY("[3/5]"),
        /** The tool waits for the reply to a write, because a target master was paused at this line. */
        IN_FLIGHT("[3/5]"),
        PROGRESS("[#"),
        IN_SYNC(ToolRun.IN_SYNC),
        FENCE("[4/5]"),
        VERIFY("[5/5]"),
        SAVE("Saving"),
        /** The closing report of a run that has succeeded. */
        REPORT("Target:");

        final String lineStart;

        Point(String lineStart) {
            this.lineStart = lineStart;
        }
    }

    enum Fault {
        /** INT, TERM or HUP, passed to the tool's handler at the exact point. */
        SIGNAL,
        /** The same signals, sent to a process. It runs on until the signal arrives. */
        PROCESS_SIGNAL,
        PROCESS_KILL,
        LOST_CONNECTIONS,
        /** A source master is killed and restarted. For a restore, the backup file is truncated. */
        SOURCE_CRASH,
        /** A target master is killed and restarted. */
        TARGET_CRASH,
        /** A target master shuts down, saving its data, and stays down until the tool has exited. */
        TARGET_DOWN,
        FULL_MEMORY,
        EVICTION,
        /** A target master cannot write its RDB file. */
        FAILING_SAVES;

        boolean needsProcess() {
            return this == PROCESS_SIGNAL || this == PROCESS_KILL;
        }
    }

    /** Returns every fault at every point, and a crash after a success. */
    static List<Interruption> all(Route route, long seed) {
        Random random = new Random(seed + route.ordinal());
        List<Interruption> all = new ArrayList<>();
        all.add(new Interruption(route, Point.REPORT, Fault.TARGET_CRASH, random.nextLong()));
        for (Point point : EnumSet.range(Point.CHECK, Point.SAVE)) {
            for (Fault fault : Fault.values()) {
                if ((point != Point.IN_SYNC || route.isLive()) && (point != Point.IN_FLIGHT || !fault.needsProcess())) {
                    all.add(new Interruption(route, point, fault, random.nextLong()));
                }
            }
        }
        return all;
    }

    /** Returns the cheap faults at every point, or one of them in the short round, and the others at one point after the first write. */
    static List<Interruption> sample(Route route, long seed) {
        List<Interruption> all = all(route, seed);
        Collections.shuffle(all, new Random(all.getFirst().seed));
        Set<Fault> wanted = EnumSet.allOf(Fault.class);
        // These cost the most, so the routes share them.
        wanted.remove(route.ordinal() % 2 == 0 ? Fault.PROCESS_KILL : Fault.PROCESS_SIGNAL);
        if (route.isClusterCommand()) {
            wanted.remove(Fault.TARGET_DOWN);
        }
        Set<Point> points = EnumSet.noneOf(Point.class);
        List<Interruption> sample = new ArrayList<>();
        for (Interruption each : all) {
            boolean firstAtPoint = each.isCheap() && points.add(each.point);
            if (each.point == Point.REPORT
                    || Round.choose(firstAtPoint, each.isCheap())
                    || (each.point.compareTo(Point.COPY) > 0 && wanted.remove(each.fault))) {
                sample.add(each);
            }
        }
        return route.importsAllDatabases() ? sample.subList(0, Round.choose(5, sample.size())) : sample;
    }

    /** Returns true for the main faults, unless they start a JVM. */
    private boolean isCheap() {
        return switch (fault) {
            case SIGNAL, LOST_CONNECTIONS, FULL_MEMORY -> true;
            case SOURCE_CRASH -> route != Route.EXPORT;
            case TARGET_CRASH -> route != Route.CLUSTER_RESTORE && route != Route.IMPORT;
            case PROCESS_SIGNAL, PROCESS_KILL, TARGET_DOWN, EVICTION, FAILING_SAVES -> false;
        };
    }

    boolean mustSucceed() {
        return point == Point.REPORT
                || (fault == Fault.LOST_CONNECTIONS && (point == Point.CHECK || point == Point.IN_SYNC));
    }

    boolean mustFail() {
        return fault == Fault.FAILING_SAVES
                || fault == Fault.TARGET_DOWN
                || (fault == Fault.SIGNAL && point != Point.SAVE);
    }

    @Override
    public String toString() {
        return route + "/" + point + "/" + fault;
    }
}
