package dev.vedette.launcher;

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
            "migration",
            "sync",
            "load",
            "connection",
            "family",
            "cluster",
            "control",
            "role",
            "command",
            "memory",
            "dataset",
            "client",
            "stats",
            "instance",
            "appendonly",
            "snapshot",
            "gate",
            "change",
            "session",
            "keyspace");

    @ArchTest
    static void noPackageUsesAHigherLayer(JavaClasses classes) {
        for (int i = 1; i < LAYERS.size(); i++) {
            noClasses()
                    .that()
                    .resideInAPackage(STORE + "." + LAYERS.get(i) + "..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(LAYERS.subList(0, i).stream()
                            .map(name -> STORE + "." + name + "..")
                            .toArray(String[]::new))
                    .check(classes);
        }
    }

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
