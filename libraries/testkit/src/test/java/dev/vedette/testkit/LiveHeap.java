package dev.vedette.testkit;

import java.lang.management.ManagementFactory;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.StringTokenizer;
import java.util.stream.Collectors;
import javax.management.JMException;
import javax.management.ObjectName;

/** The reachable objects of this JVM, from its class histogram. Unlike the heap's usage, that is exact with every collector. */
public record LiveHeap(long bytes, Map<String, Long> bytesByClass) {

    /** Only the largest classes are kept, because a measurement is itself part of the next one. */
    private static final int CLASSES_MAX = 50;

    public static LiveHeap now() throws JMException {
        String histogram = (String) ManagementFactory.getPlatformMBeanServer()
                .invoke(
                        new ObjectName("com.sun.management:type=DiagnosticCommand"),
                        "gcClassHistogram",
                        new Object[] {new String[0]},
                        new String[] {String[].class.getName()});
        long total = 0;
        Map<String, Long> largest = new HashMap<>();
        for (String line : histogram.lines().toList()) {
            StringTokenizer words = new StringTokenizer(line);
            // A collector covers the gaps that it does not close with filler objects.
            if (words.hasMoreTokens() && words.nextToken().endsWith(":") && !line.contains("jdk.internal.vm.Filler")) {
                words.nextToken();
                long bytes = Long.parseLong(words.nextToken());
                total += bytes;
                if (largest.size() < CLASSES_MAX) {
                    largest.merge(words.nextToken(), bytes, Long::sum);
                }
            }
        }
        return new LiveHeap(total, largest);
    }

    public LiveHeap minus(LiveHeap other) {
        Map<String, Long> grown = new HashMap<>(bytesByClass);
        other.bytesByClass.forEach((name, size) -> grown.merge(name, -size, Long::sum));
        return new LiveHeap(bytes - other.bytes, grown);
    }

    /** Lists the classes with the largest change, with their bytes divided by {@code count}. */
    public String largestPer(long count) {
        return bytesByClass.entrySet().stream()
                .sorted(Comparator.comparingLong(each -> -Math.abs(each.getValue())))
                .limit(14)
                .filter(each -> Math.abs(each.getValue()) >= count)
                .map(each -> each.getKey().replaceAll("(\\w+\\.)+", "") + " " + each.getValue() / count)
                .collect(Collectors.joining(", "));
    }
}
