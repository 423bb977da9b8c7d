package dev.vedette.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.acl.PasswordHash;
import dev.vedette.syntax.ByteText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GroupSettingsTest {

    private static String bytes(Random random) {
        return random.ints(random.nextInt(6), 0, 256)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    @Test
    void anyBytesSurviveTheJsonForm() {
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            String name = bytes(random);
            String value = bytes(random);
            String json = GroupSettings.NONE
                    .with(Map.of(GroupSettings.DIRECTIVE + name, "=" + value))
                    .toJson();
            assertTrue(json.matches("[ -~]*"), json);
            assertEquals(Map.of(name, value), GroupSettings.parse(json).directives(), "seed " + seed);
        }
    }

    @Test
    void damagedTextIsRefusedOrStillUsable() {
        String json = GroupSettings.NONE
                .with(Map.of("user/a b", "on #%", "directive/hz", "=1", "removed/1", "h"))
                .toJson();
        int refused = 0;
        for (int seed = 0; seed < 2000; seed++) {
            Random random = new Random(seed);
            int at = random.nextInt(json.length());
            GroupSettings parsed;
            try {
                parsed = GroupSettings.parse(json.substring(0, at) + bytes(random) + json.substring(at + 1));
            } catch (IllegalArgumentException invalid) {
                refused++;
                continue;
            }
            assertTrue(parsed.users().size()
                            + parsed.directives().size()
                            + parsed.removals().size()
                    <= parsed.split().size());
        }
        assertTrue(refused > 1000 && refused < 2000, "refused: " + refused);
    }

    /** Five nodes change and exchange their copies at random. A writer has first read a majority, and then writes to one. */
    @Test
    void theLastChangeWinsInWhateverOrderTheCopiesMeet() {
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            List<GroupSettings> copies = new ArrayList<>(Collections.nCopies(5, GroupSettings.NONE));
            Map<String, String> expected = new HashMap<>();
            for (int change = 0; change < 20; change++) {
                String user = "u" + random.nextInt(3);
                String rules = random.nextBoolean() ? "" : "on " + random.nextInt(100);
                Collections.shuffle(copies, random);
                GroupSettings next = copies.subList(0, 3).stream()
                        .reduce(GroupSettings.NONE, GroupSettings::merge)
                        .with(Map.of(GroupSettings.USER + user, rules));
                Collections.shuffle(copies, random);
                copies.subList(0, 3).replaceAll(next::merge);
                expected.put(user, rules);
            }
            Collections.shuffle(copies, random);
            assertEquals(
                    expected,
                    copies.stream()
                            .reduce(GroupSettings.NONE, GroupSettings::merge)
                            .users(),
                    "seed " + seed);
        }
    }

    @Test
    void concurrentChangesConverge() {
        GroupSettings one = GroupSettings.NONE.with(Map.of("user/a", "on", "user/b", "on"));
        GroupSettings other = GroupSettings.NONE.with(Map.of("user/a", "off", "user/c", "on"));
        assertEquals(one.merge(other), other.merge(one));
        assertEquals(Set.of("a", "b", "c"), one.merge(other).users().keySet());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "requirepass",
                "masterauth",
                "masteruser",
                "dir",
                "port",
                "bind",
                "tls-cert-file",
                "slave-announce-ip",
                "protected-mode",
                "write-quorum",
                "databases",
                "typo"
            })
    void aGroupDoesNotSetSecretsOrTheDirectivesOfOneHost(String name) {
        assertThrows(Refusal.class, () -> GroupDirectives.check(name));
    }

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
