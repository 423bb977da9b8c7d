package dev.vedette.sentinel.serve;

import dev.vedette.sentinel.decide.KnownSentinel;
import dev.vedette.sentinel.decide.Master;
import dev.vedette.sentinel.decide.QuorumView;
import dev.vedette.sentinel.decide.State;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of the quorum check for one master, shown by SENTINEL CKQUORUM and INFO.
 *
 * @param usable the number of sentinels that are up and can vote, including this one
 * @param reached true if they are enough to reach ODOWN and elect a leader
 * @param message the result in the words of Redis's CKQUORUM reply
 */
record Quorum(int usable, boolean reached, String message) {

    static Quorum of(State state, Master master) {
        int voters = master.sentinels().size() + 1;
        // This sentinel does not vote while it cannot save its config file.
        int usable = state.unsaved() == null ? 1 : 0;
        for (KnownSentinel sentinel : master.sentinels()) {
            usable += sentinel.health().down() ? 0 : 1;
        }
        List<String> missing = new ArrayList<>();
        if (usable < master.settings().quorum()) {
            missing.add("Not enough available Sentinels to reach the specified quorum for this master");
        }
        QuorumView view = master.quorum();
        if (view == null ? usable < voters / 2 + 1 : view.leaderId() == null) {
            missing.add("Not enough available Sentinels to reach the majority and authorize a failover");
        }
        boolean reached = missing.isEmpty();
        return new Quorum(
                usable,
                reached,
                reached
                        ? "OK " + usable + " usable Sentinels. Quorum and failover authorization can be reached"
                        : "NOQUORUM " + usable + " usable Sentinels. " + String.join(". ", missing));
    }
}
