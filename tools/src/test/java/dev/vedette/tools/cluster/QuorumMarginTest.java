package dev.vedette.tools.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.vedette.client.Endpoint;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuorumMarginTest {

    @ParameterizedTest
    @CsvSource({
        "'', 1, false, false",
        "majority, 1, true, true",
        "majority, 2, true, false",
        "majority, 3, false, false",
        "3, 3, true, false",
        "3, 4, false, false",
        "5, 3, true, true"
    })
    void comparesTheShardWithItsQuorum(String setting, int nodes, boolean lacksSpareCopy, boolean unattainable) {
        QuorumMargin margin = QuorumMargin.of(Endpoint.of("host", 1), nodes, setting);
        assertEquals(lacksSpareCopy, margin.lacksSpareCopy());
        assertEquals(unattainable, margin.isUnattainable());
    }
}
