package dev.vedette.client.topology;

import dev.vedette.client.Endpoint;
import dev.vedette.info.InfoFields;
import dev.vedette.wire.resp.Reply;
import java.util.List;
import java.util.Map;

/** An instance in a reply to SENTINEL MASTER, MASTERS, REPLICAS or SENTINELS. A missing or invalid field is empty, or -1. */
public record SentinelEntry(Map<String, String> fields) {

    public static SentinelEntry of(Reply instance) {
        return new SentinelEntry(instance.fields());
    }

    /** Returns the entries of a list, and none for an error. */
    public static List<SentinelEntry> allIn(Reply instances) {
        return instances.elements().stream().map(SentinelEntry::of).toList();
    }

    /** Returns the address, with port 0 if the sentinel has none for the instance. */
    public Endpoint.Tcp address() {
        return Endpoint.of(text("ip"), number("port") < 0 || number("port") > 65535 ? 0 : (int) number("port"));
    }

    public long priority() {
        return number("slave-priority");
    }

    /** Returns whether the only flag is the role: the instance is reachable, and no failover involves it. */
    public boolean isHealthy() {
        return text("flags").matches("master|slave|sentinel");
    }

    public boolean isReachable() {
        return !text("flags").matches(".*(s_down|o_down|disconnected).*");
    }

    /** Returns whether it reports itself as a connected replica of the master on this port. */
    public boolean isLinkedTo(int masterPort) {
        return text("role-reported").equals("slave")
                && number("master-port") == masterPort
                && text("master-link-status").equals("ok");
    }

    public boolean isFailingOver() {
        return text("flags").contains("failover_in_progress");
    }

    public String text(String field) {
        return fields.getOrDefault(field, "");
    }

    public long number(String field) {
        return InfoFields.whole(text(field), -1);
    }
}
