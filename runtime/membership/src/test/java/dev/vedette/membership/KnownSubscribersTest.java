package dev.vedette.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.vedette.membership.PortProbe.Answer;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.RegistrationInfo;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class KnownSubscribersTest {

    private static final String ADDRESS = "status";
    private static final RegistrationInfo NEAR = new RegistrationInfo("near", 0, false);
    private static final RegistrationInfo FAR = new RegistrationInfo("far", 0, false);
    private static final NodeInfo FAR_PLACE = new NodeInfo("far.invalid", 5711, null);

    private final KnownSubscribers known = new KnownSubscribers();

    @BeforeEach
    void hazelcastLosesTheFarNode() {
        known.locate("near", new NodeInfo("near.invalid", 5711, null));
        known.locate("far", FAR_PLACE);
        known.list(ADDRESS, List.of(NEAR, FAR), 0);
        known.list(ADDRESS, List.of(NEAR), 0);
        known.forgetPlacesBut(List.of("near"));
    }

    @Test
    void aNodeBehindACutGetsMessagesAgainAsSoonAsItsPortAnswers() {
        assertEquals(Map.of("far", FAR_PLACE), known.inDoubt());
        assertEquals(Set.of(ADDRESS), known.probed("far", Answer.NO_RESPONSE, 1000));
        assertEquals(List.of(NEAR), known.of(ADDRESS));
        assertEquals(Set.of(), known.probed("far", Answer.NO_RESPONSE, 600_000));
        assertEquals(Set.of(ADDRESS), known.probed("far", Answer.OPEN, 601_000));
        assertEquals(List.of(NEAR, FAR), known.of(ADDRESS));

        known.list(ADDRESS, List.of(NEAR, FAR), 640_000);
        assertEquals(List.of(NEAR, FAR), known.of(ADDRESS));
        assertEquals(Map.of(), known.inDoubt());
    }

    @Test
    void aProcessThatHasEndedIsForgotten() {
        assertEquals(Set.of(ADDRESS), known.probed("far", Answer.REFUSED, 1000));
        assertEquals(List.of(NEAR), known.of(ADDRESS));
        known.forgetPlacesBut(List.of("near"));
        assertNull(known.placeOf("far"));
    }

    @Test
    void itsSuccessorAtTheSamePortIsNotSentToTwice() {
        RegistrationInfo successor = new RegistrationInfo("next", 0, false);
        known.list(ADDRESS, List.of(NEAR, successor), 1000);
        assertEquals(Set.of(ADDRESS), known.locate("next", FAR_PLACE));
        assertEquals(List.of(NEAR, successor), known.of(ADDRESS));
    }

    @Test
    void aReachableNodeThatIsNotListedAgainHasUnsubscribed() {
        known.probed("far", Answer.OPEN, KnownSubscribers.UNLISTED_MILLIS_MAX);
        assertEquals(List.of(NEAR, FAR), known.of(ADDRESS));
        known.probed("far", Answer.OPEN, KnownSubscribers.UNLISTED_MILLIS_MAX + 1);
        assertEquals(List.of(NEAR), known.of(ADDRESS));
    }

    @Test
    void aHostThatStaysSilentIsNotAskedForEver() {
        known.probed("far", Answer.NO_RESPONSE, 0);
        known.probed("far", Answer.NO_RESPONSE, KnownSubscribers.SILENT_MILLIS_MAX + 1);
        assertEquals(Map.of(), known.inDoubt());
    }

    @Test
    void ownSubscriptionsEndAtOnce() {
        known.remove(ADDRESS, NEAR);
        known.list(ADDRESS, List.of(), 1000);
        assertEquals(List.of(FAR), known.of(ADDRESS));
    }
}
