package dev.vedette.console.history;

import dev.vedette.console.condition.Condition;
import dev.vedette.console.condition.ConditionJson;
import io.vertx.core.json.JsonObject;
import java.util.Locale;

/**
 * The beginning or the end of a trouble, or a completed failover.
 *
 * @param id rises from alert to alert, also over restarts
 * @param sinceMillis when the trouble or the failover began
 * @param condition as it was worded when it was raised
 */
record Alert(long id, Kind kind, long atMillis, long sinceMillis, Condition condition) {

    enum Kind {
        RAISED,
        RESOLVED,
        FAILOVER
    }

    JsonObject json() {
        return new JsonObject()
                .put("id", id)
                .put("kind", kind.name().toLowerCase(Locale.ROOT))
                .put("at", atMillis)
                .put("since", sinceMillis)
                .mergeIn(ConditionJson.of(condition));
    }

    /** Reads what {@link #json} wrote; throws at anything else. */
    static Alert of(JsonObject json) {
        return new Alert(
                json.getLong("id"),
                Kind.valueOf(json.getString("kind").toUpperCase(Locale.ROOT)),
                json.getLong("at"),
                json.getLong("since"),
                ConditionJson.read(json));
    }
}
