package dev.vedette.system.model;

import java.util.List;
import java.util.Random;

/**
 * One write command, or a transaction of several. A key's first letter gives its type: {@code l} is a list, all others are
 * strings.
 */
record Write(int database, List<String> commands) {

    static final List<Integer> DATABASES = List.of(0, 1, 5);

    /** An expiry time that no test run reaches. */
    private static final long DISTANT_MILLIS = 4_000_000_000_000L;

    /** Longer than two pages, so that appending it always needs free disk space. */
    private static final int LARGE_BYTES = 9000;

    static Write random(Random random) {
        int database = database(random);
        return switch (random.nextInt(8)) {
            case 0 -> new Write(database, List.of(command(random, database), command(random, database)));
            case 1 -> expiring(database, "c" + random.nextInt(2));
            case 2 -> new Write(database, List.of("PEXPIRE " + key(random) + " 1"));
            default -> new Write(database, List.of(command(random, database)));
        };
    }

    /** Sets a counter that expires after one millisecond. */
    static Write expiring(int database, String counter) {
        return new Write(database, List.of("SET " + counter + " 41 PX 1"));
    }

    static Write large(Random random) {
        return new Write(database(random), List.of("APPEND s0 " + "x".repeat(LARGE_BYTES)));
    }

    /** Returns a write that can be found in an AOF by its unique amount, and edited without affecting other commands. */
    static Write marker(Random random, int amount) {
        return new Write(database(random), List.of("INCRBY total " + amount));
    }

    boolean isMarker() {
        return commands.getFirst().startsWith("INCRBY total ");
    }

    /** Returns this marker with another amount of the same length. */
    Write altered() {
        return new Write(database, List.of(commands.getFirst().replace("total 1", "total 2")));
    }

    /** Returns whether this write makes a key expire after one millisecond. */
    boolean expiresKey() {
        return commands.getFirst().matches("PEXPIRE .*|SET .* PX 1");
    }

    private static String command(Random random, int database) {
        int other = DATABASES.get((DATABASES.indexOf(database) + 1) % DATABASES.size());
        return switch (random.nextInt(20)) {
            case 0, 1, 2 -> "APPEND s" + random.nextInt(2) + " " + "y".repeat(1 + random.nextInt(3) * 1500);
            case 3, 4, 5, 6 -> "RPUSH l" + random.nextInt(2) + " " + random.nextInt(100);
            case 7 -> "LPOP l" + random.nextInt(2);
            case 8 -> "DEL " + key(random);
            case 9, 10 -> "PEXPIREAT " + key(random) + " " + (DISTANT_MILLIS + random.nextInt(1000));
            case 11 -> "MOVE " + key(random) + " " + other;
            case 12 -> "SWAPDB " + database + " " + other;
            case 13 -> random.nextBoolean() ? "FLUSHDB" : "FLUSHALL";
            default -> "INCRBY c" + random.nextInt(2) + " " + (1 + random.nextInt(9));
        };
    }

    static int database(Random random) {
        return DATABASES.get(random.nextInt(DATABASES.size()));
    }

    private static String key(Random random) {
        return "cls".charAt(random.nextInt(3)) + "" + random.nextInt(2);
    }

    @Override
    public String toString() {
        return "db" + database + " " + Dataset.abbreviate(String.join("; ", commands));
    }
}
