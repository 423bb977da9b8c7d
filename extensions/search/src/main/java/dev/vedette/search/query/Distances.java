package dev.vedette.search.query;

import java.util.LinkedHashSet;
import java.util.Set;

/** Finds the properties that receive a query's vector distances. */
public final class Distances {

    private Distances() {}

    /** Returns the names in the order of the query's text. */
    public static Set<String> names(Node query) {
        Set<String> names = new LinkedHashSet<>();
        collect(query, names);
        return names;
    }

    private static void collect(Node node, Set<String> names) {
        switch (node) {
            case Node.And and -> and.children().forEach(child -> collect(child, names));
            case Node.Or or -> or.children().forEach(child -> collect(child, names));
            case Node.Not not -> collect(not.child(), names);
            case Node.Optional optional -> collect(optional.child(), names);
            case Node.Weighted weighted -> collect(weighted.child(), names);
            case Node.VectorRange range -> {
                if (range.distanceName() != null) {
                    names.add(range.distanceName());
                }
            }
            case Node.Nearest nearest -> {
                collect(nearest.filter(), names);
                names.add(nearest.distanceName());
            }
            default -> {}
        }
    }
}
