package dev.vedette.embedded.impl;

import dev.vedette.embedded.VedetteNode;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A node of a {@link HostedDeployment}. Requests identify it by its port. */
record HostedNode(
        HostedDeployment deployment,
        String kind,
        int port,
        Path directory,
        @Nullable String password) implements VedetteNode {

    @Override
    public String host() {
        return "127.0.0.1";
    }

    @Override
    public String address() {
        return host() + ":" + port;
    }

    @Override
    public URI uri() {
        return ClientSettings.uri("redis", password, address());
    }

    @Override
    public boolean isRunning() {
        return Boolean.parseBoolean(call("is-running").get(0));
    }

    @Override
    public void kill() {
        call("kill");
    }

    @Override
    public void shutdown() {
        call("shutdown");
    }

    @Override
    public void restart() {
        call("restart");
    }

    @Override
    public void pause() {
        call("pause");
    }

    @Override
    public void resume() {
        call("resume");
    }

    @Override
    public void partition() {
        deployment.partition(this);
    }

    @Override
    public void partitionFrom(VedetteNode... others) {
        deployment.partition(List.of(this), List.of(others));
    }

    @Override
    public void heal() {
        call("heal");
    }

    private List<String> call(String request) {
        return deployment.call(request, Integer.toString(port));
    }

    @Override
    public String toString() {
        return kind + " " + address();
    }
}
