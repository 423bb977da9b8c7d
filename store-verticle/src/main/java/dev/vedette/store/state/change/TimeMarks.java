package dev.vedette.store.state.change;

import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Shard;
import dev.vedette.topology.TimeMark;
import dev.vedette.wire.resp.RespEncoder;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The {@link TimeMark}s of a shard's master under one map: one at first, and one for each further second in which its stream grows. */
public final class TimeMarks {
    private final LongSupplier nowMillis;
    private final ClusterMap map;
    private final Shard shard;
    private long markedSecond = -1;

    public TimeMarks(LongSupplier nowMillis, ClusterMap map, Shard shard) {
        this.nowMillis = nowMillis;
        this.map = map;
        this.shard = shard;
    }

    /** Returns the encoded command, or null if this second has its mark. */
    byte @Nullable [] next() {
        long millis = nowMillis.getAsLong();
        if (millis / 1000 == markedSecond) {
            return null;
        }
        markedSecond = millis / 1000;
        return RespEncoder.command("PING", TimeMark.of(millis, map, shard).text())
                .getBytes();
    }
}
