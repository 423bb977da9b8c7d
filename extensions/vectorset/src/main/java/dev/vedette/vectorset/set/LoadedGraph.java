package dev.vedette.vectorset.set;

import dev.vedette.wire.rdb.ModuleReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Turns the IDs in the link lists of a loaded set into links, and checks that they form a valid graph. */
final class LoadedGraph {

    private final VectorSet set;
    private final Links links;
    private final ModuleReader in;
    private final long[] sortedIds;
    private final int[] elementByRank;

    LoadedGraph(VectorSet set, ModuleReader in) {
        this.set = set;
        this.links = set.links;
        this.in = in;
        sortedIds = IntStream.range(0, set.count())
                .mapToLong(set.vectors::id)
                .sorted()
                .toArray();
        elementByRank = new int[sortedIds.length];
    }

    void resolve() throws IOException {
        for (int element = 0; element < set.count(); element++) {
            if (element > 0 && sortedIds[element] == sortedIds[element - 1]) {
                throw in.corrupt("a node ID is repeated");
            }
            elementByRank[Arrays.binarySearch(sortedIds, set.vectors.id(element))] = element;
        }
        for (int element = 0; element < set.count(); element++) {
            for (int level = 0; level <= links.topLevel(element); level++) {
                links.set(element, level, linksOf(element, level));
            }
            if (links.topLevel(element) > links.topLevel(set.entry)) {
                set.entry = element;
            }
        }
        dropOneWayLinks();
    }

    private long[] linksOf(int element, int level) throws IOException {
        long[] list = links.get(element, level);
        Arrays.sort(list);
        int previous = -1;
        for (int i = 0; i < list.length; i++) {
            int rank = Arrays.binarySearch(sortedIds, list[i]);
            if (rank < 0
                    || rank == previous
                    || elementByRank[rank] == element
                    || links.topLevel(elementByRank[rank]) < level) {
                throw in.corrupt("a link is repeated, or does not lead to another node of its level");
            }
            list[i] = Hit.of(Hit.UNMEASURED, elementByRank[rank]);
            previous = rank;
        }
        return list;
    }

    /** Redis lets a list exceed its capacity. The excess was not loaded, so the other sides of those links must go too. */
    private void dropOneWayLinks() throws IOException {
        List<int[]> oneWay = new ArrayList<>();
        for (int element = 0; element < set.count(); element++) {
            for (int level = 0; level <= links.topLevel(element); level++) {
                for (long link : links.get(element, level)) {
                    if (!links.areLinked(Hit.element(link), element, level)) {
                        if (!links.isFull(Hit.element(link), level)) {
                            throw in.corrupt("a link is not mutual");
                        }
                        oneWay.add(new int[] {element, level, Hit.element(link)});
                    }
                }
            }
        }
        oneWay.forEach(link -> links.drop(link[0], link[1], link[2]));
        GraphEditor graph = new GraphEditor(set);
        oneWay.forEach(link -> graph.connectIfIsolated(link[0]));
    }
}
