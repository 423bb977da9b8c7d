package dev.vedette.testkit;

import dev.vedette.wire.resp.Reply;
import org.jspecify.annotations.Nullable;

/** Makes replies of XINFO STREAM FULL comparable with those of Redis 7.0. */
public final class StreamInfoText {

    private StreamInfoText() {}

    /** Returns the reply as text, without the fields that later versions added. */
    public static String asInRedis70(@Nullable Reply info) {
        return String.valueOf(info).replaceAll(", Bulk\\[(active-time|nacked-count)], Int\\[value=-?\\d+]", "");
    }
}
