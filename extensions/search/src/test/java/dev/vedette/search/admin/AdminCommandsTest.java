package dev.vedette.search.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.vedette.search.SearchServer;
import dev.vedette.store.MemoryClient;
import dev.vedette.wire.resp.Reply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AdminCommandsTest {

    private final SearchServer redis = new SearchServer();

    @BeforeEach
    void createIndex() {
        expect("OK", "FT.CREATE i PREFIX 1 d: SCHEMA t AS tags TAG SORTABLE n NUMERIC");
        // The query waits for the initial scan, which would count the invalid key a second time.
        expect("", "FT.TAGVALS i tags");
        redis.run("HSET d:1 t B,a n 1");
        redis.run("HSET d:invalid n many");
        redis.run("HSET other t c");
    }

    @AfterEach
    void close() {
        redis.close();
    }

    private void expect(String reply, String command) {
        assertEquals(reply, redis.run(command), command);
    }

    private Reply info(String field) {
        List<Reply> pairs = redis.call("FT.INFO", "i").elements();
        Map<String, Reply> info = new HashMap<>();
        for (int i = 0; i < pairs.size(); i += 2) {
            info.put(SearchServer.text(pairs.get(i)), pairs.get(i + 1));
        }
        return requireNonNull(info.get(field), field);
    }

    private void expectInfo(String text, String field) {
        assertEquals(text, SearchServer.text(info(field)), field);
    }

    @Test
    void createsOnlyNewIndexesInDatabase0() {
        expect("Index already exists", "FT.CREATE i SCHEMA x TEXT");
        expect("OK", "FT.ALIASADD a i");
        expect("Index name conflicts with an existing alias", "FT.CREATE a SCHEMA x TEXT");
        expect("OK", "SELECT 1");
        expect("Cannot create index on db != 0", "FT.CREATE j SCHEMA x TEXT");
        expect("i", "FT._LIST");
    }

    @Test
    void alterIndexesTheExistingKeys() {
        redis.run("HSET d:1 color red");
        expect("OK", "FT.ALTER i SCHEMA ADD color TAG");
        expect("red", "FT.TAGVALS i color");
        expect("Duplicate field in schema - n", "FT.ALTER i SCHEMA ADD more TAG n TEXT");
        expect("No such field", "FT.TAGVALS i more");
        expect("Not a tag field", "FT.TAGVALS i n");
    }

    @Test
    void reportsAnUnknownIndexInTheWordsThatClientsMatch() {
        for (String command :
                List.of("FT.INFO x", "FT.DROPINDEX x", "FT.DROP x", "FT.TAGVALS x t", "FT.ALTER x SCHEMA ADD a TAG")) {
            expect("Unknown index name", command);
        }
    }

    @Test
    void managesAliases() {
        expect("OK", "FT.CREATE j SCHEMA t TAG");
        expect("OK", "FT.ALIASADD a j");
        expect("Alias already exists", "FT.ALIASADD a i");
        expect("Alias conflicts with an existing index name", "FT.ALIASUPDATE j i");
        expect("Unknown index name (or name is an alias itself)", "FT.ALIASADD b a");
        expect("OK", "FT.ALIASUPDATE a i");
        expectInfo("a", "aliases");
        expect("a b", "FT.TAGVALS a tags");
        expect("a", "FT.ALIASLIST i");
        expect("Unknown index name", "FT.ALIASLIST a");
        expect("Alias does not exist", "FT.ALIASDEL i");
        expect("OK", "FT.DROPINDEX a");
        expect("Alias does not exist", "FT.ALIASDEL a");
        expect("j", "FT._LIST");
        expect("3", "DBSIZE");
    }

    @Test
    void ddDeletesOnlyIndexedKeysAndIsPropagatedAsDel() {
        expect("Unknown argument", "FT.DROPINDEX i KEEPDOCS");
        redis.server.takeChanges();
        expect("OK", "FT.DROPINDEX i DD");
        String changes = new String(redis.server.takeChanges(), UTF_8);
        assertTrue(changes.contains("*2\r\n$12\r\nFT.DROPINDEX\r\n$1\r\ni\r\n"), changes);
        assertTrue(changes.contains("DEL\r\n$3\r\nd:1\r\n"), changes);
        assertFalse(changes.contains("DD"), changes);
        expect("0", "EXISTS d:1");
        expect("2", "DBSIZE");
    }

    @Test
    void theOldDropDeletesDocumentsByDefault() {
        expect("OK", "FT.CREATE j SCHEMA t TAG");
        expect("OK", "FT.DROP j KEEPDOCS");
        expect("3", "DBSIZE");
        expect("OK", "FT.DROP i");
        expect("2", "DBSIZE");
    }

    @Test
    void theMastersCommandsAreIdempotent() {
        MemoryClient master = redis.server.client();
        master.session().becomeMaster();
        for (String command : List.of(
                "FT.CREATE i PREFIX 1 other SCHEMA t TAG",
                "FT.ALTER i SCHEMA ADD x GEO",
                "FT.ALIASADD a i",
                "FT.ALIASADD b gone",
                "FT.ALIASDEL gone",
                "FT.ALTER gone SCHEMA ADD x GEO",
                "FT.DROPINDEX gone")) {
            master.command(command.split(" "));
            master.command(command.split(" "));
        }
        expectInfo("FT.CREATE i ON HASH PREFIX 1 other SCHEMA t TAG x GEO", "create_command");
        expectInfo("a", "aliases");
        expect("c", "FT.TAGVALS a t");
        assertFalse(redis.run("INFO errorstats").contains("errorstat_"));
    }

    @Test
    void definitionsNeedAccessToThePrefixes() {
        expect("OK", "FT.CREATE all SCHEMA t TAG");
        expect("OK", "FT.ALIASADD a all");
        expect("OK", "ACL SETUSER reader on nopass +@all %R~d:*");
        expect("OK", "AUTH reader x");
        for (String command : List.of(
                "FT.CREATE j SCHEMA t TAG",
                "FT.ALTER all SCHEMA ADD x TAG",
                "FT.DROPINDEX all",
                "FT.DROPINDEX i DD",
                "FT.DROP i",
                "FT.ALIASADD b all",
                "FT.ALIASUPDATE a i",
                "FT.ALIASDEL a",
                "FT.INFO all",
                "FT.TAGVALS all t")) {
            assertTrue(redis.run(command).startsWith("NOPERM"), command);
        }
        expect("OK", "FT.DROPINDEX i");
    }

    /** Redis has other categories. Adopting them would take these commands from existing users. */
    @Test
    void categoriesGrantTheReleasedCommands() {
        expect("OK", "ACL SETUSER reader on nopass ~* +@read -@admin -@dangerous");
        expect("OK", "ACL SETUSER writer on nopass ~* +@write -@admin -@dangerous");
        for (String read : List.of("FT.INFO i", "FT._LIST", "FT.TAGVALS i t", "FT.EXPLAIN i *", "FT.EXPLAINCLI i *")) {
            expect("OK", "ACL DRYRUN reader " + read);
            assertTrue(redis.run("ACL DRYRUN writer " + read).contains("no permissions"), read);
        }
        for (String write : List.of(
                "FT.CREATE j SCHEMA t TAG",
                "FT.ALTER i SCHEMA ADD x TAG",
                "FT.ALIASADD a i",
                "FT.ALIASUPDATE a i",
                "FT.ALIASDEL a")) {
            expect("OK", "ACL DRYRUN writer " + write);
            assertTrue(redis.run("ACL DRYRUN reader " + write).contains("no permissions"), write);
        }
    }

    @Test
    void sortableJsonTextKeepsItsCase() {
        expect("OK", "FT.CREATE json ON JSON SCHEMA $.t AS t TEXT SORTABLE");
        redis.run("JSON.SET lower $ {\"t\":\"apple\"}");
        redis.run("JSON.SET upper $ {\"t\":\"Pear\"}");
        expect("2 upper lower", "FT.SEARCH json * NOCONTENT SORTBY t");
        assertTrue(redis.run("FT.INFO json").contains("SORTABLE UNF"));
    }

    @Test
    void infoDescribesTheIndexAndItsFailures() {
        expectInfo("key_type HASH prefixes d: default_language english default_score 1", "index_definition");
        expectInfo(
                "identifier t attribute tags type TAG SEPARATOR , SORTABLE identifier n attribute n type NUMERIC",
                "attributes");
        assertEquals(new Reply.Int(1), info("num_docs"));
        expectInfo("1", "max_doc_id");
        expectInfo("2", "records_per_doc_avg");
        expectInfo("0", "offset_bits_per_record_avg");
        expectInfo("0", "indexing");
        expectInfo("1", "percent_indexed");
        expectInfo("1", "hash_indexing_failures");
        String reason = "Invalid value for attribute `n`: 'many' is not a number";
        expectInfo("d:invalid " + reason, "recent_indexing_failures");
        expectInfo(
                "indexing failures 1 last indexing error " + reason + " last indexing error key d:invalid",
                "Index Errors");
        expectInfo("global_idle 0 global_total 0 index_capacity 128 index_total 0", "cursor_stats");
        expectInfo("FT.CREATE i ON HASH PREFIX 1 d: SCHEMA t AS tags TAG SORTABLE n NUMERIC", "create_command");
    }

    @Test
    void resp3HasMapsAndSets() {
        redis.run("HELLO 3");
        assertInstanceOf(Reply.Set.class, redis.call("FT._LIST"));
        assertInstanceOf(Reply.Set.class, redis.call("FT.TAGVALS", "i", "tags"));
        assertEquals(new Reply.Double(1), info("percent_indexed"));
        Reply tag =
                assertInstanceOf(Reply.Map.class, info("attributes").elements().getFirst());
        assertEquals("identifier t attribute tags type TAG SEPARATOR , flags SORTABLE", SearchServer.text(tag));
    }
}
