package dev.vedette.console.history;

import dev.vedette.health.Condition;
import dev.vedette.health.ConditionJson;
import io.vertx.core.json.JsonObject;
import java.util.Locale;

/**
 * Records that a problem was raised or resolved, or that a failover completed.
 *
 * @param id increases with every alert, also across restarts
 * @param sinceMillis when the problem or the failover started
 * @param condition the condition's text at the time it was raised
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

    /** Parses the output of {@link #json}; throws a runtime exception for any other shape. */
    static Alert of(JsonObject json) {
        return new Alert(
                json.getLong("id"),
                Kind.valueOf(json.getString("kind").toUpperCase(Locale.ROOT)),
                json.getLong("at"),
                json.getLong("since"),
                ConditionJson.read(json));
    }
}
