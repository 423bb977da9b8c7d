package dev.vedette.tools.servers;

import dev.vedette.client.Endpoint;
import dev.vedette.syntax.ByteText;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.Probe;
import dev.vedette.wire.resp.Reply;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A server's function libraries. They belong to no slot, so no migration carries them.
 *
 * @param code the source by library name, with one byte per char
 */
public record FunctionLibraries(Map<String, String> code) {

    private static final Pattern NAME = Pattern.compile("(?i)#!.*?\\bname=[\"']?(\\w+)");

    /** Returns the name in a library's first line, or an empty string. */
    public static String nameOf(String source) {
        Matcher header = NAME.matcher(source);
        return header.lookingAt() ? header.group(1) : "";
    }

    public static FunctionLibraries of(ServerConnections nodes, Endpoint node) throws ToolException {
        return parse(nodes.call(node, "FUNCTION", "LIST", "WITHCODE"));
    }

    /** Returns the libraries of servers that may not serve yet. One that refuses the query could not have loaded any. */
    public static FunctionLibraries ofNewcomers(ServerConnections nodes, List<Endpoint> servers) throws ToolException {
        Map<String, String> code = new TreeMap<>();
        for (Endpoint server : servers) {
            try (Probe probe = nodes.probe(server)) {
                parse(probe.send(List.of("FUNCTION", "LIST", "WITHCODE"))).code.forEach(code::putIfAbsent);
            }
        }
        return new FunctionLibraries(code);
    }

    private static FunctionLibraries parse(Reply list) {
        Map<String, String> code = new TreeMap<>();
        for (Reply library : list.elements()) {
            List<Reply> fields = library.elements();
            if (fields.get(fields.lastIndexOf(Reply.Bulk.of("library_code")) + 1)
                    instanceof Reply.Bulk(byte[] source)) {
                code.put(library.fields().getOrDefault("library_name", ""), ByteText.of(source));
            }
        }
        return new FunctionLibraries(code);
    }

    /**
     * Loads the libraries that the master lacks.
     *
     * @param replace whether to replace other versions too. A master that already serves keys keeps its own, with a warning.
     */
    public void copyTo(ServerConnections nodes, Endpoint master, boolean replace, PrintWriter out)
            throws ToolException {
        Map<String, String> present = code.isEmpty() ? Map.of() : of(nodes, master).code;
        for (Map.Entry<String, String> library : code.entrySet()) {
            String own = present.get(library.getKey());
            if (library.getValue().equals(own)) {
                continue;
            }
            if (own == null || replace) {
                byte[][] load = ByteText.bytes(List.of("FUNCTION", "LOAD", "REPLACE", library.getValue()));
                ServerConnections.checked(
                        master,
                        "the function library " + library.getKey(),
                        nodes.pipeline(master, List.<byte[][]>of(load)).getFirst());
            } else {
                out.println("Warning: " + master + " keeps its own version of the function library " + library.getKey()
                        + ".");
            }
        }
    }
}
