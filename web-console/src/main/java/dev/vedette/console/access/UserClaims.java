package dev.vedette.console.access;

import dev.vedette.console.api.Role;
import dev.vedette.console.api.UserId;
import dev.vedette.console.settings.OpenIdSettings;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The verified claims about one user, and the role that they grant.
 *
 * @param userInfo the UserInfo claims for the same subject; empty if there are none
 * @param userInfoProblem why UserInfo could not be used; empty if it was used or the provider has no such endpoint
 */
record UserClaims(Map<String, Object> idToken, Map<String, Object> userInfo, String userInfoProblem) {

    /** Identifies the user by issuer and subject. The name is for display only. */
    UserId user() {
        String subject = String.valueOf(idToken.get("sub"));
        String name = Stream.of("preferred_username", "email")
                .flatMap(claim -> sources().flatMap(source -> strings(source.get(claim)).stream()))
                .filter(text -> !text.isBlank())
                .findFirst()
                .orElse(subject);
        return new UserId("sso:" + name, String.valueOf(idToken.get("iss")), subject);
    }

    /** Returns the highest role that a value of the role claim grants. */
    Optional<Role> role(OpenIdSettings options) {
        List<String> values = trustedValues(options.roleClaim());
        return options.roles().entrySet().stream()
                .filter(grant -> grant.getKey().equals("*") || values.contains(grant.getKey()))
                .map(Map.Entry::getValue)
                .max(Comparator.naturalOrder());
    }

    /** Explains, for the log, why {@link #role} is empty. */
    String whyNoRole(OpenIdSettings options) {
        String claim = options.roleClaim();
        List<String> values = trustedValues(claim);
        if (!values.isEmpty()) {
            return "no --oidc-role matches the claim '" + claim + "', which has the values " + values;
        }
        if (sources().anyMatch(source -> !values(source, claim).isEmpty())) {
            return "the claim 'email' is ignored because 'email_verified' is not true";
        }
        return "the claim '" + claim
                + "' is missing or empty; check --oidc-role-claim and --oidc-scopes. Claims received: "
                + sources()
                        .flatMap(source -> source.keySet().stream())
                        .distinct()
                        .sorted()
                        .toList();
    }

    private Stream<Map<String, Object>> sources() {
        return Stream.of(idToken, userInfo);
    }

    /** An email address is trusted only if the same source marks it as verified. */
    private List<String> trustedValues(String claim) {
        return sources()
                .filter(source -> !claim.equals("email") || "true".equals(String.valueOf(source.get("email_verified"))))
                .flatMap(source -> values(source, claim).stream())
                .distinct()
                .toList();
    }

    /** Resolves a dotted path. A name may itself contain dots, as namespaced claims (URLs) do. */
    private static List<String> values(Map<?, ?> claims, String path) {
        for (int dot = path.indexOf('.'); dot > 0; dot = path.indexOf('.', dot + 1)) {
            if (claims.get(path.substring(0, dot)) instanceof Map<?, ?> nested) {
                return values(nested, path.substring(dot + 1));
            }
        }
        return strings(claims.get(path));
    }

    private static List<String> strings(@Nullable Object claim) {
        return switch (claim) {
            case String one -> List.of(one);
            case List<?> many -> many.stream().map(String::valueOf).toList();
            case null, default -> List.of();
        };
    }
}
