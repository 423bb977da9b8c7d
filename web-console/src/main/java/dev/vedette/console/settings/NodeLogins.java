package dev.vedette.console.settings;

import java.util.List;
import java.util.Map;

/** The credentials for all nodes. {@code Logins} documents each of them. */
public interface NodeLogins {
    NodeLogin servers();

    NodeLogin sentinels();

    Map<String, ? extends NodeLogin> nodes();

    List<? extends NodeLogin> at(String address);
}
