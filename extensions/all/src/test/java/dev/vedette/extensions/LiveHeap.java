package dev.vedette.extensions;

import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import javax.management.JMException;
import javax.management.ObjectName;

/** The reachable objects of this JVM, from its class histogram. Unlike the heap's usage, that is exact with every collector. */
record LiveHeap(Map<String, Long> bytesByClass) {

    static LiveHeap now() throws JMException {
        String histogram = (String) ManagementFactory.getPlatformMBeanServer()
                .invoke(
                        new ObjectName("com.sun.management:type=DiagnosticCommand"),
                        "gcClassHistogram",
                        new Object[] {new String[0]},
                        new String[] {String[].class.getName()});
        Map<String, Long> bytes = new HashMap<>();
        histogram
                .lines()
                .map(line -> line.strip().split(" +", -1))
                // A collector covers the gaps that it does not close with filler objects.
                .filter(words -> words[0].endsWith(":") && !words[3].contains("jdk.internal.vm.Filler"))
                .forEach(words -> bytes.merge(words[3], Long.parseLong(words[2]), Long::sum));
        return new LiveHeap(bytes);
    }

    LiveHeap minus(LiveHeap other) {
        Map<String, Long> bytes = new HashMap<>(bytesByClass);
        other.bytesByClass.forEach((name, size) -> bytes.merge(name, -size, Long::sum));
        return new LiveHeap(bytes);
    }

    long bytes() {
        return bytesByClass.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Lists the largest classes, with their bytes divided by {@code count}. */
    String largestPer(long count) {
        return bytesByClass.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(14)
                .filter(each -> each.getValue() >= count)
                .map(each -> each.getKey().replaceAll("(\\w+\\.)+", "") + " " + each.getValue() / count)
                .collect(Collectors.joining(", "));
    }
}
