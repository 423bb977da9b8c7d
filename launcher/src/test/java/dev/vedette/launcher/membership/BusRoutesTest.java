package dev.vedette.launcher.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The reply to a lookup can arrive after a newer list of subscribers. */
class BusRoutesTest {

    private static final String ADDRESS = "news";
    private static final List<RegistrationInfo> OLDER = List.of(new RegistrationInfo("first", 1, false));
    private static final List<RegistrationInfo> NEWER =
            List.of(OLDER.getFirst(), new RegistrationInfo("second", 1, false));

    private final KnownSubscribers known = new KnownSubscribers();
    private final BusRoutes routes = new BusRoutes(known, new RegistrationListener() {});
    private final List<Completable<List<RegistrationInfo>>> replies = new ArrayList<>();

    @Test
    void aLateReplyDoesNotUndoAnUpdate() {
        Future<List<RegistrationInfo>> result = lookUp();

        routes.registrationsUpdated(new RegistrationUpdateEvent(ADDRESS, NEWER));
        replies.getFirst().succeed(OLDER);

        assertEquals(NEWER, result.result());
        assertEquals(NEWER, known.of(ADDRESS));
    }

    @Test
    void aLateReplyDoesNotUndoALaterLookup() {
        Future<List<RegistrationInfo>> first = lookUp();
        Future<List<RegistrationInfo>> second = lookUp();

        replies.getLast().succeed(NEWER);
        replies.getFirst().succeed(OLDER);

        assertEquals(NEWER, first.result());
        assertEquals(NEWER, second.result());
    }

    private Future<List<RegistrationInfo>> lookUp() {
        Promise<List<RegistrationInfo>> result = Promise.promise();
        routes.lookUp(ADDRESS, result, replies::add);
        return result.future();
    }
}
