package dev.vedette.health;

import dev.vedette.health.Condition.Severity;
import dev.vedette.health.view.DeploymentView;
import dev.vedette.health.view.MemberList;
import dev.vedette.health.view.NodeView;
import java.util.List;
import java.util.stream.Stream;

/** Reports the voters' warnings about availability zones. They are notices, because they describe a layout rather than a fault. */
final class ZoneRules {

    private ZoneRules() {}

    static List<Condition> of(DeploymentView view) {
        Stream<String> ofGroups = view.families().stream()
                .flatMap(group -> Stream.ofNullable(group.members()))
                .map(MemberList::zoneWarning);
        Stream<String> ofClusters = view.nodes().stream()
                .filter(NodeView::isResponsive)
                .map(node -> node.probed().voters().zoneWarning());
        return Stream.concat(ofGroups, ofClusters)
                .flatMap(warnings -> Stream.of(warnings.split(" \\| ")))
                .filter(warning -> !warning.isEmpty())
                .distinct()
                .map(warning -> Condition.of(Severity.INFO, "zone-risk", namedIn(warning, view), "warning", warning))
                .toList();
    }

    private static List<String> namedIn(String warning, DeploymentView view) {
        List<String> words = List.of(warning.split("[:,.]?( |$)"));
        return view.nodes().stream().map(NodeView::id).filter(words::contains).toList();
    }
}
