package dev.vedette.vertx.impl;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs one deployment for vedette-embedded, which loads this class by name in another class loader or process.
 * Requests and replies are therefore lists of strings. Nodes are identified by their ports. Thread-safe.
 *
 * <pre>
 *   request                                          reply
 *   open NAME=VALUE...                               each node's port and directory; see {@link Plan}
 *   masters                                          the port of each shard's master
 *   master-of KEY                                    port
 *   forwarder                                        port
 *   check-stable, check-failover, check-replication  master's port, unmet condition or empty string
 *   is-running PORT                                  true or false
 *   kill, shutdown, restart, pause, resume, heal PORT
 *   partition PORT,PORT... PORT,PORT...
 *   set-clock-offset MILLISECONDS
 *   reset, recover, close
 * </pre>
 */
public final class NodeHost implements UnaryOperator<List<String>> {

    private final Function<String, System.Logger> loggers;
    private @Nullable Deployment deployment;

    /** @param loggers returns the logger with a given name */
    public NodeHost(Function<String, System.Logger> loggers) {
        this.loggers = loggers;
        ClassPreloader.start();
    }

    @Override
    public synchronized List<String> apply(List<String> request) {
        String name = request.getFirst();
        List<String> arguments = request.subList(1, request.size());
        try {
            return switch (name) {
                case "open" -> open(Plan.parse(arguments));
                case "masters" ->
                    deployment().masters().stream()
                            .map(master -> Integer.toString(master.port()))
                            .toList();
                case "master-of" ->
                    List.of(Integer.toString(
                            deployment().masterOf(arguments.getFirst()).port()));
                case "forwarder" -> List.of(Integer.toString(deployment().forwarderPort()));
                case "check-stable", "check-failover", "check-replication" -> check(name);
                case "is-running" ->
                    List.of(Boolean.toString(node(arguments.getFirst()).isRunning()));
                default -> {
                    perform(name, arguments);
                    yield List.of();
                }
            };
        } catch (IOException e) {
            throw new UncheckedIOException(e instanceof FileSystemException ? e.toString() : e.getMessage(), e);
        }
    }

    private List<String> open(Plan plan) throws IOException {
        deployment = new Deployment(plan, loggers);
        deployment.open();
        List<String> reply = new ArrayList<>();
        for (DeployedNode node : deployment().nodes()) {
            reply.add(Integer.toString(node.port()));
            reply.add(node.directory().toString());
        }
        return reply;
    }

    private List<String> check(String name) {
        String problem = "";
        try {
            switch (name) {
                case "check-failover" -> deployment().checkFailover();
                case "check-replication" -> deployment().checkReplication();
                default -> deployment().checkStable();
            }
        } catch (IOException unmet) {
            problem = String.valueOf(unmet.getMessage());
        }
        return List.of(Integer.toString(deployment().promoted().port()), problem);
    }

    private void perform(String name, List<String> arguments) throws IOException {
        switch (name) {
            case "kill" -> deployment().kill(List.of(node(arguments.getFirst())));
            case "restart" -> deployment().restart(List.of(node(arguments.getFirst())));
            case "shutdown" ->
                node(arguments.getFirst()).shutdown(deployment().plan().deadline());
            case "pause" -> node(arguments.getFirst()).pause(deployment().plan().deadline());
            case "resume" -> node(arguments.getFirst()).resume();
            case "heal" -> deployment().partitions().heal(Integer.parseInt(arguments.getFirst()));
            case "partition" -> partition(arguments.get(0), arguments.get(1));
            case "set-clock-offset" -> deployment().setClockOffset(Long.parseLong(arguments.getFirst()));
            case "reset" -> deployment().reset();
            case "recover" -> deployment().recover();
            case "close" -> close();
            default -> throw new IllegalArgumentException("Unknown request " + name);
        }
    }

    private void partition(String side, String otherSide) {
        for (String port : side.split(",", -1)) {
            for (String other : otherSide.split(",", -1)) {
                deployment().partitions().separate(Integer.parseInt(port), Integer.parseInt(other));
            }
        }
    }

    private void close() throws IOException {
        Deployment closing = deployment;
        deployment = null;
        if (closing != null) {
            closing.close();
        }
    }

    private Deployment deployment() {
        if (deployment == null) {
            throw new IllegalStateException("The deployment is closed");
        }
        return deployment;
    }

    private DeployedNode node(String port) {
        return deployment().nodes().stream()
                .filter(node -> node.port() == Integer.parseInt(port))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("No node has the port " + port));
    }
}
