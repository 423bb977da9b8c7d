package dev.vedette.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.acl.PasswordHash;
import dev.vedette.syntax.ByteText;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UserRulesTest {
    @Test
    void aSentinelLetsOnlyAdministratorsChangeAnything() {
        String hash = "#" + PasswordHash.of(ByteText.bytes("secret"));
        String all = "on " + hash + " ~* &* +@all";
        Map<String, String> derived = UserRules.ofSentinel(
                Map.of("default", all, "admin", all + " -flushall", "app", all + " -@dangerous +info", "gone", ""),
                "default");
        assertEquals(all, derived.get("default"));
        assertEquals(all, derived.get("admin"));
        assertEquals("", derived.get("gone"));
        assertFalse(derived.getOrDefault("app", "@").contains("@"));
        assertEquals(Map.of(), UserRules.ofSentinel(Map.of("default", all), "replicator"));
        assertEquals(
                Map.of("default", all, "replicator", all),
                UserRules.ofSentinel(Map.of("replicator", "on " + hash + " -@all +psync"), "replicator"));
        assertEquals(
                "off",
                UserRules.ofSentinel(Map.of("replicator", ""), "replicator").get("default"));
        assertTrue(UserRules.ofSentinel(Map.of("default", "off ~* +@all"), "default")
                .getOrDefault("default", "")
                .startsWith("off "));
        assertTrue(UserRules.ofSentinel(Map.of("default", "on nopass ~* +@all"), "default")
                .getOrDefault("default", "")
                .startsWith("on nopass "));
        assertTrue(UserRules.admitsAdministrator(all + " -flushall", "secret"));
        assertFalse(UserRules.admitsAdministrator(all, "other"));
        assertFalse(UserRules.admitsAdministrator(all + " -@admin", "secret"));
        assertFalse(UserRules.admitsAdministrator(all.replace("on ", "off "), "secret"));
    }
}
