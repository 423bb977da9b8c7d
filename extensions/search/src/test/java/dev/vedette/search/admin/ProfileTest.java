package dev.vedette.search.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.search.SearchServer;
import dev.vedette.wire.resp.Reply;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProfileTest {

    private final SearchServer redis = new SearchServer();

    @BeforeEach
    void fill() {
        redis.run("FT.CREATE i PREFIX 1 d: SCHEMA t TEXT v VECTOR FLAT 6 TYPE INT8 DIM 1 DISTANCE_METRIC L2");
        redis.run("HSET d:1 t red v a");
        redis.run("HSET d:2 t red v b");
        redis.run("HSET d:3 t blue v c");
    }

    @AfterEach
    void stop() {
        redis.close();
    }

    private List<Reply> profile(String arguments) {
        return redis.call((Object[]) ("FT.PROFILE i " + arguments).split(" ")).elements();
    }

    private static String withoutTimes(Reply reply) {
        return SearchServer.text(reply).replaceAll("([Tt]ime) \\d\\S*", "$1").strip();
    }

    @ParameterizedTest
    @CsvSource({
        "2, SEARCH, LIMIT 0 1, 1",
        "3, SEARCH, NOCONTENT, 2",
        "2, AGGREGATE, GROUPBY 1 @t, 2",
        "3, AGGREGATE, GROUPBY 1 @t, 2"
    })
    void theProfileFollowsTheUnchangedReply(int protocol, String kind, String options, int rows) {
        redis.run("HELLO " + protocol);
        String plain = redis.run("FT." + kind + " i red " + options);
        String report = "Shards Total profile time Workers queue time Iterators profile Type QUERY Time Counter 2"
                + " Term red Result processors profile Type Pipeline Time Counter " + rows + " Coordinator";
        assertEquals(
                protocol == 2 ? List.of(plain, report) : List.of("Results", plain.strip(), "Profile", report),
                profile(kind + " LIMITED QUERY red " + options).stream()
                        .map(ProfileTest::withoutTimes)
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({"2, 9", "3, 10"})
    void aHybridQueryHasOnePartForEachRanking(int protocol, int elements) {
        redis.run("HELLO " + protocol);
        List<Reply> reply = profile("HYBRID QUERY SEARCH red VSIM @v $v PARAMS 2 v a");
        assertEquals(elements, reply.size());
        String report = withoutTimes(reply.getLast());
        assertTrue(report.matches("Shards SEARCH .* Counter 2 VSIM .* Counter 3 Coordinator"), report);
    }

    @Test
    void invalidFormsAreRefused() {
        assertEquals("The QUERY keyword is expected", redis.run("FT.PROFILE i SEARCH LIMITED QUERY"));
        assertEquals("No `SEARCH`, `AGGREGATE` or `HYBRID` provided", redis.run("FT.PROFILE i INFO QUERY *"));
        assertEquals("FT.PROFILE does not support cursor", redis.run("FT.PROFILE i AGGREGATE QUERY * WITHCURSOR"));
    }

    @Test
    void explainCliReturnsLines() {
        assertEquals(
                List.of("NOT{", "  red", "}", ""),
                redis.call("FT.EXPLAINCLI", "i", "-red", "VERBATIM").elements().stream()
                        .map(SearchServer::text)
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "FT.PROFILE i SEARCH QUERY *; toplevel",
                "FT.EXPLAIN i *; toplevel",
                "FT.DROPINDEX i; toplevel",
                "EVAL redis.call('FT.SEARCH','i','*') 0; lua"
            })
    void aDenialIsInTheAclLog(String command, String context) {
        redis.run("ACL SETUSER guest on nopass +@all ~other:*");
        redis.run("AUTH guest any");
        assertTrue(redis.run(command).startsWith("NOPERM"));
        String log = redis.run("ACL LOG");
        assertTrue(log.startsWith("count 1 reason key context " + context + " object d:* username guest"), log);
    }
}
