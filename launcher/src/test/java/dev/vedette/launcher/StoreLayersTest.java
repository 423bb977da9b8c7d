package dev.vedette.launcher;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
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
            "memory",
            "dataset",
            "extension",
            "client",
            "stats",
            "instance",
            "disk",
            "gate",
            "change",
            "session",
            "reply");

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

    /** These methods report a command's name. Behaviour must follow from a declared flag. */
    @ArchTest
    static void dispatchDoesNotCompareCommandNames(JavaClasses classes) {
        List<JavaCodeUnit> readers = classes.that(resideInAPackage(STORE + ".command..")).stream()
                .flatMap(type -> type.getCodeUnits().stream())
                .filter(code -> uses(code, ".*(Command(Spec)?\\.(name|fullName)|\\.commandName|\\.lastCommand)\\(\\)"))
                .toList();
        assertEquals(
                List.of(
                        "blankCopy",
                        "commandName",
                        "crashed",
                        "defer",
                        "endWait",
                        "of",
                        "refusal",
                        "requireUnchanged",
                        "resolve"),
                readers.stream().map(JavaCodeUnit::getName).distinct().sorted().toList());
        // A switch on a string also calls equals.
        String comparison = "java\\..*\\.(equals|startsWith|endsWith|contains|matches).*";
        assertEquals(
                List.of(),
                readers.stream().filter(code -> uses(code, comparison)).toList());
    }

    private static boolean uses(JavaCodeUnit code, String methodPattern) {
        return code.getAccessesFromSelf().stream()
                .anyMatch(access -> access.getTarget().getFullName().matches(methodPattern));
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
