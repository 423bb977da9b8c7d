package dev.vedette.testkit;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.conditions.ArchConditions.have;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMembers;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMember;

/** The ArchUnit rules that keep the internal packages of Vert.x behind an adapter. */
final class VertxInternalsRule {

    private static final DescribedPredicate<JavaClass> INTERNAL =
            resideInAnyPackage("io.vertx..internal..", "io.vertx..impl..");

    /** The adapter for Vert.x core and the one for vertx-redis-client, with their nested classes. */
    private static final String ADAPTERS = "dev\\.vedette\\.(net\\.VertxInternals|client\\.RedisBinding)(\\$.*)?";

    private VertxInternalsRule() {}

    static void check(JavaClasses classes) {
        noClasses()
                .that()
                .haveNameNotMatching(ADAPTERS)
                .should()
                .dependOnClassesThat(INTERNAL)
                .because("any release may change them; add a method to VertxInternals")
                .check(classes);
        DescribedPredicate<JavaMember> internalType = describe(
                "an internal type of Vert.x in the signature",
                member -> member.getAllInvolvedRawTypes().stream().anyMatch(INTERNAL));
        noMembers().that().areNotPrivate().should(have(internalType)).check(classes);
    }
}
