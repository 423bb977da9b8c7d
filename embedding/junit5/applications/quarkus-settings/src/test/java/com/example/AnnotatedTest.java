package com.example;

import dev.vedette.junit5.VedetteTest;
import io.quarkus.test.junit.QuarkusTest;
import org.junit.jupiter.api.Test;

/** ExamplesIT expects this class to be refused. */
@QuarkusTest
@VedetteTest
class AnnotatedTest {
    @Test
    void neverRuns() {}
}
