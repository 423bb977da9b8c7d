package dev.vedette.acl;

import java.util.Arrays;
import java.util.function.BiConsumer;

/** Counts denied commands and failed logins by reason. */
public final class DenialCounts {

    private final long[] counts = new long[Denial.Reason.values().length];

    void add(Denial.Reason reason) {
        counts[reason.ordinal()]++;
    }

    /** Passes the name and value of each {@code acl_access_denied_*} field of INFO. */
    public void report(BiConsumer<String, Long> field) {
        for (Denial.Reason reason : Denial.Reason.values()) {
            field.accept(reason.counter, counts[reason.ordinal()]);
        }
    }

    public void reset() {
        Arrays.fill(counts, 0);
    }
}
