package dev.vedette.replication.primary;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class ConfirmationRequestsTest {

    private final ConfirmationRequests requests = new ConfirmationRequests();

    @Test
    void aRequestKeepsItsPlaceWhileTheStreamGrowsAndCarriesTheNewestNumber() {
        assertEquals(Long.MAX_VALUE, requests.dueAt(0, 50));
        assertEquals(50, requests.dueAt(1, 50));
        assertEquals(50, requests.dueAt(12, 90));
        assertEquals(
                "*3\r\n$8\r\nREPLCONF\r\n$7\r\nCONFIRM\r\n$2\r\n12\r\n",
                requests.take(12).toString(StandardCharsets.US_ASCII));
        assertEquals(Long.MAX_VALUE, requests.dueAt(12, 90));
    }

    @Test
    void onlyARequestThatWasSentCanBeConfirmed() {
        requests.take(3);
        requests.replied(4);
        assertEquals(0, requests.confirmed());
        requests.replied(3);
        requests.replied(2);
        assertEquals(3, requests.confirmed());
    }
}
