package dev.vedette.node;

import dev.vedette.config.Directive;
import dev.vedette.config.Directives;
import java.util.regex.Pattern;

/** Decides which directives a group may set for all its servers. */
final class GroupDirectives {

    /** These identify a host, name its files, or could keep the nodes from reaching each other after a restart. */
    private static final Pattern OF_ONE_HOST = Pattern.compile(
            "bind.*|port|metrics-(bind|port)|tls-.*|cluster-.*|replica-announce-.*|availability-zone|protected-mode|masteruser");

    private GroupDirectives() {}

    /** Returns the directive's primary name. Throws a {@link Refusal} if a group cannot set it. */
    static String check(String name) {
        Directive directive = Directives.find(name);
        if (directive == null) {
            throw new Refusal("There is no directive '" + name + "'.");
        } else if (directive.name().equals("write-quorum")) {
            throw new Refusal("CONFIG SET write-quorum on the master already changes the whole group.");
        } else if (directive.is(Directive.Trait.SENSITIVE)) {
            throw new Refusal(
                    "A group stores no secret in plain text. For passwords, use 'vedette group add-password'.");
        } else if (directive.is(Directive.Trait.IMMUTABLE)
                || directive.is(Directive.Trait.PROTECTED)
                || OF_ONE_HOST.matcher(directive.name()).matches()) {
            throw new Refusal("Set '" + directive.name() + "' in each host's own configuration.");
        }
        return directive.name();
    }
}
