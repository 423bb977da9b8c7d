package dev.vedette.tools.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class ErrorKindTest {

    @Test
    void anErrorThatMayPassIsNoRefusal() {
        for (String error : List.of(
                "LOADING Redis is loading",
                "BUSY Redis is busy running a script",
                "NOMASTERLINK Can't SYNC",
                "MASTERDOWN Link with MASTER is down",
                "TRYAGAIN",
                "CLUSTERDOWN The cluster is down",
                "ERR max number of clients reached",
                "ERR backend timeout",
                "ERR Proxy temporarily unavailable",
                "ERR request throttled, try again later")) {
            assertTrue(ErrorKind.mayPass(error), error);
        }
    }

    @Test
    void aRefusalMayHaveAnyWording() {
        for (String error : List.of(
                "NOPERM no permissions",
                "ERR unknown command 'GET', with args beginning with: loading",
                "ERR command 'busy' is not allowed",
                "ERR Command disallowed",
                "ERR Slot 5 is already busy",
                "ERR Unknown argument `TEMPORARY`",
                "FORBIDDEN",
                "")) {
            assertEquals(ErrorKind.REFUSAL, ErrorKind.of(error), error);
        }
    }

    @Test
    void aCodeIsAWholeWord() {
        assertEquals(ErrorKind.STATE, ErrorKind.of("BUSYKEY Target key name already exists."));
        assertEquals(ErrorKind.REDIRECT, ErrorKind.of("ASK 1 host:1"));
        assertEquals(ErrorKind.LOGIN, ErrorKind.of("WRONGPASS invalid username-password pair or user is disabled."));
    }
}
