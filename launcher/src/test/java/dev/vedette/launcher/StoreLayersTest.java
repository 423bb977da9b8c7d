package dev.vedette.launcher;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.util.List;

/** Enforces the direction of dependencies between the store's packages. */
@AnalyzeClasses(packages = "dev.vedette.store", importOptions = ImportOption.DoNotIncludeTests.class)
class StoreLayersTest {

    private static final String STORE = "dev.vedette.store";

    /** From top to bottom. A package may use those after it. The root package is above all of them. */
    private static final List<String> LAYERS = List.of(
            "connection",
            "family",
            "load",
            "sharding",
            "replication",
            "persistence",
            "type",
            "command",
            "state",
            "platform",
            "config",
            "extension");

    /** The subpackages of {@code state}, from top to bottom. */
    private static final List<String> STATE_LAYERS = List.of(
            "memory", "dataset", "extension", "client", "stats", "instance", "disk", "gate", "change", "session");

    @ArchTest
    static void noPackageUsesAHigherLayer(JavaClasses classes) {
        check(STORE, LAYERS, classes);
        check(STORE + ".state", STATE_LAYERS, classes);
        check(STORE + ".replication", List.of("sync", "control", "role"), classes);
        check(STORE + ".persistence", List.of("aof", "snapshot"), classes);
    }

    private static void check(String parent, List<String> layers, JavaClasses classes) {
        List<String> packages =
                layers.stream().map(name -> parent + "." + name + "..").toList();
        classes()
                .that()
                .resideInAPackage(parent + ".*..")
                .should()
                .resideInAnyPackage(packages.toArray(String[]::new))
                .because("a new package needs a position among the layers")
                .check(classes);
        for (int i = 1; i < packages.size(); i++) {
            noClasses()
                    .that()
                    .resideInAPackage(packages.get(i))
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(packages.subList(0, i).toArray(String[]::new))
                    .check(classes);
        }
    }

    /** The exceptions are SORT, DEBUG OBJECT, and RESTORE of a hash with field TTLs. */
    @ArchTest
    static final ArchRule dataTypesAreUsedThroughTheirInterface = noClasses()
            .that()
            .resideOutsideOfPackage(STORE + ".type..")
            .and()
            .haveNameNotMatching(".*\\.(Sort\\w+|DebugCommands|DumpCommands|EntryPayloads)(\\$.*)?")
            .should()
            .dependOnClassesThat(resideInAPackage(STORE + ".type.*..").and(not(resideInAPackage(STORE + ".type.spi"))));

    @ArchTest
    static final ArchRule noPackageUsesTheRoot = noClasses()
            .that()
            .resideOutsideOfPackage(STORE)
            .should()
            .dependOnClassesThat()
            .resideInAPackage(STORE);

    /** Each subpackage is a slice of its own. */
    @ArchTest
    static final ArchRule packagesAreFreeOfCycles =
            slices().matching(STORE + ".(**)").should().beFreeOfCycles();
}
