package dev.vedette.acl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.acl.AclRule.Flag;
import dev.vedette.syntax.ByteText;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.CharRange;
import org.junit.jupiter.api.Test;

class AclRuleTest {

    /** SHA-256 of "secret". */
    private static final String HASH = "2bb80d537b1da3e38bd30361aa855686bde0eacd7162fef6a25fe97bf527a25b";

    @Test
    void readsEveryKindOfRule() {
        assertEquals(Flag.ALLKEYS, AclRule.of("~*"));
        assertEquals(Flag.SKIP_SANITIZE_PAYLOAD, AclRule.of("Skip-Sanitize-Payload"));
        assertEquals(new AclRule.Password(HASH, true), AclRule.of(">secret"));
        assertEquals(new AclRule.Password(HASH, false), AclRule.of("!" + HASH));
        assertEquals(new AclRule.Password(null, true), AclRule.of("#" + HASH.toUpperCase(java.util.Locale.ROOT)));
        assertEquals(new AclRule.Keys("App:*", true, false), AclRule.of("%R~App:*"));
        assertEquals(new AclRule.Keys("a", true, true), AclRule.of("%wr~a"));
        assertFalse(((AclRule.Keys) AclRule.of("%RR~a")).isWellFormed());
        assertFalse(((AclRule.Keys) AclRule.of("%~a")).isWellFormed());
        assertFalse(((AclRule.Channels) AclRule.of("&a b")).isWellFormed());
        assertTrue(((AclRule.Channels) AclRule.of("&\u00fc")).isWellFormed());
        assertEquals(new AclRule.Commands("config|GET", false), AclRule.of("-config|GET"));
        assertEquals(new AclRule.Selector(List.of("~a", "+get")), AclRule.of("(~a  +get)"));
        assertEquals(new AclRule.Unknown(), AclRule.of("(~a"));
        assertEquals(new AclRule.Unknown(), AclRule.of(""));
    }

    @Test
    void putsTheWordsOfASelectorTogether() {
        assertEquals(List.of("on", "(~a +get)", "(-@all)"), AclRule.join(List.of("on", "(~a", "+get)", "(-@all)")));
        assertNull(AclRule.join(List.of("on", "(~a", "+get")));
        assertEquals("(~a", AclRule.unclosed(List.of("(x)", "(~a", "+get")));
    }

    @Test
    void aPasswordIsItsBytes() {
        assertTrue(PasswordHash.isAmong(List.of("0".repeat(64), HASH), ByteText.bytes("secret")));
        assertFalse(PasswordHash.isAmong(List.of(HASH), ByteText.bytes("Secret")));
    }

    @Property(tries = 2000)
    void anythingIsARuleOfSomeKind(@ForAll @CharRange(from = 0, to = 255) String rule) {
        assertNotNull(AclRule.of(rule));
        assertNotNull(AclRule.of("(" + rule + ")"));
        assertNotNull(AclRule.of("%" + rule));
    }
}
