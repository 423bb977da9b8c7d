package dev.vedette.launcher;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.vedette.net.HostNames;
import dev.vedette.socket.RawConnection;
import dev.vedette.syntax.Decimals;
import dev.vedette.wire.resp.HashSlot;
import io.vertx.core.Deployable;
import java.net.InetAddress;
import java.util.List;

/** Enforces the direction of dependencies between modules, and inside each. */
@AnalyzeClasses(packages = "dev.vedette", importOptions = ImportOption.DoNotIncludeTests.class)
class DirectionsTest {

    private static final String STORE = "dev.vedette.store..";
    private static final String REPLICATION = "dev.vedette.replication..";
    private static final String SENTINEL = "dev.vedette.sentinel..";
    private static final String CONSOLE = "dev.vedette.console..";
    private static final String LIBRARIES =
            "dev.vedette.[wire|file|syntax|net|bus|info|metrics|config|commands|acl|machine|keyspace|lua|client|forward|socket|messages|health]..";
    private static final String EXTENSIONS = "dev.vedette.[json|probabilistic|search|timeseries|vectorset|array]..";
    private static final String EXTENSION_INTERFACE = "dev.vedette.store.extension";
    private static final String LAUNCHER =
            "dev.vedette.[launcher|demo|assembly|process|membership|server|training|node]..";
    private static final String TOOLS = "dev.vedette.tools..";
    private static final String DECIDE = "dev.vedette.sentinel.decide..";

    /** The rules would pass vacuously for a module whose classes were not imported. */
    @ArchTest
    static void allModulesAreLookedAt(JavaClasses classes) {
        for (String part :
                List.of(STORE, EXTENSIONS, REPLICATION, SENTINEL, CONSOLE, LIBRARIES, TOOLS, LAUNCHER, DECIDE)) {
            assertTrue(classes.that(resideInAPackage(part)).size() > 5, part);
        }
    }

    // ------------------------------------------------------------------ between modules

    @ArchTest
    static final ArchRule verticlesAreSiblings = slices().matching("dev.vedette.(store|replication|sentinel|console)..")
            .should()
            .notDependOnEachOther()
            .because("they communicate only through event-bus records");

    @ArchTest
    static final ArchRule librariesDependOnNoVerticle = noClasses()
            .that()
            .resideInAPackage(LIBRARIES)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(STORE, REPLICATION, SENTINEL, CONSOLE, TOOLS, LAUNCHER);

    @ArchTest
    static final ArchRule librariesContainNoVerticle =
            noClasses().that().resideInAPackage(LIBRARIES).should().beAssignableTo(Deployable.class);

    @ArchTest
    static final ArchRule onlyTheLauncherSeesAll = noClasses()
            .that()
            .resideOutsideOfPackage(LAUNCHER)
            .should()
            .dependOnClassesThat()
            .resideInAPackage(LAUNCHER);

    /** Of the keyspace, they may use only the classes that a value needs: no database and no entry. */
    @ArchTest
    static final ArchRule extensionsUseOnlyTheirInterface = noClasses()
            .that()
            .resideInAPackage(EXTENSIONS)
            .should()
            .dependOnClassesThat(
                    resideInAnyPackage("dev.vedette..", "io.vertx..", "io.netty..")
                            .and(not(resideInAnyPackage(
                                    EXTENSIONS,
                                    EXTENSION_INTERFACE,
                                    "dev.vedette.[commands|file|syntax]",
                                    "dev.vedette.wire.[rdb|resp]")))
                            .and(
                                    not(
                                            nameMatching(
                                                    "(\\[L)?dev\\.vedette\\.keyspace\\.(Value|ValueMemory|Blob|BlobStrings|ValueFeature|NativeBlocks|ValueType|ValueDigest(\\$Scope)?|OpaqueValue|NotifyClass|KeyHash|MurmurHash);?"))));

    @ArchTest
    static final ArchRule toolsAreClients = noClasses()
            .that()
            .resideInAPackage(TOOLS)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(STORE, REPLICATION, SENTINEL, CONSOLE, "dev.vedette.[bus|controller|consensus]..");

    @ArchTest
    static final ArchRule onlyMembersAndSentinelsKnowHazelcast = noClasses()
            .that()
            .resideOutsideOfPackages(LAUNCHER, "dev.vedette.sentinel", "dev.vedette.sentinel.act..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("com.hazelcast..");

    // ------------------------------------------------------------------ inside the store

    @ArchTest
    static final ArchRule valuesKnowNoClient = noClasses()
            .that()
            .resideInAPackage("dev.vedette.keyspace..")
            .should()
            .dependOnClassesThat(JavaClass.Predicates.resideInAnyPackage("io.vertx..", "io.netty..", LIBRARIES)
                    .and(not(resideInAPackage("dev.vedette.[keyspace|machine]..")))
                    .and(DescribedPredicate.not(JavaClass.Predicates.belongToAnyOf(Decimals.class, HashSlot.class))));

    // ------------------------------------------------------------------ inside the others

    @ArchTest
    static final ArchRule decisionsArePure = noClasses()
            .that()
            .resideInAPackage(DECIDE)
            .should()
            .dependOnClassesThat(not(resideInAnyPackage(
                            DECIDE,
                            "java.lang..",
                            "java.util",
                            "java.util.function",
                            "java.util.stream",
                            "java.time..",
                            "org.jspecify.annotations",
                            "org.jetbrains.annotations"))
                    .or(assignableTo(java.util.Random.class))
                    .or(assignableTo(Thread.class))
                    .or(assignableTo(java.util.UUID.class))
                    .or(assignableTo(java.time.Clock.class)))
            .because("the same state and event must give the same decision: no network, clock, thread or chance");

    @ArchTest
    static final ArchRule decisionsAskNoClock = noClasses()
            .that()
            .resideInAPackage(DECIDE)
            .should()
            .callMethodWhere(target(nameMatching("currentTimeMillis|nanoTime|getenv|getProperty|identityHashCode"))
                    .or(target(owner(resideInAPackage("java.time.."))).and(target(nameMatching("now|systemDefault")))));

    @ArchTest
    static final ArchRule theControllerHasNoIo = noClasses()
            .that()
            .resideInAPackage("dev.vedette.controller..")
            .should()
            .dependOnClassesThat()
            .haveNameMatching(
                    "java\\.(net|security|time|util\\.concurrent)\\..*|.*\\.(Files|Thread|Random|UUID|Vertx|Context|LocalDisk)")
            .orShould()
            .callMethodWhere(target(nameMatching("currentTimeMillis|nanoTime")))
            .because("a seed must replay its simulation");

    @ArchTest
    static final ArchRule sentinelGoesOneWay = layeredArchitecture()
            .consideringOnlyDependenciesInAnyPackage(SENTINEL)
            .layer("verticle")
            .definedBy("dev.vedette.sentinel")
            .layer("serve")
            .definedBy("dev.vedette.sentinel.serve..")
            .layer("act")
            .definedBy("dev.vedette.sentinel.act..")
            .layer("quorum")
            .definedBy("dev.vedette.sentinel.quorum..")
            .layer("cluster")
            .definedBy("dev.vedette.sentinel.clusterport..")
            .layer("control")
            .definedBy("dev.vedette.sentinel.control..")
            .layer("observe")
            .definedBy("dev.vedette.sentinel.observe..")
            .layer("config")
            .definedBy("dev.vedette.sentinel.config..")
            .layer("decide")
            .definedBy(DECIDE)
            .whereLayer("verticle")
            .mayNotBeAccessedByAnyLayer()
            .whereLayer("serve")
            .mayOnlyBeAccessedByLayers("verticle", "act")
            .whereLayer("act")
            .mayOnlyBeAccessedByLayers("verticle")
            .whereLayer("quorum")
            .mayOnlyBeAccessedByLayers("verticle", "serve")
            .whereLayer("cluster")
            .mayNotBeAccessedByAnyLayer()
            .whereLayer("observe")
            .mayOnlyBeAccessedByLayers("verticle", "act", "quorum", "control")
            .whereLayer("config")
            .mayOnlyBeAccessedByLayers("verticle", "serve");

    @ArchTest
    static final ArchRule replicationHasTwoSides = noClasses()
            .that()
            .resideInAPackage("dev.vedette.replication.primary..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("dev.vedette.replication.replica..");

    @ArchTest
    static final ArchRule followingKnowsNothingOfServing = noClasses()
            .that()
            .resideInAPackage("dev.vedette.replication.replica..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("dev.vedette.replication.primary..");

    @ArchTest
    static final ArchRule whatIsSeenDoesNotKnowHowItIsShown = noClasses()
            .that()
            .resideInAPackage("dev.vedette.console.observe..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("dev.vedette.console.show..");

    // ------------------------------------------------------------------ everywhere

    /** Every package is a slice of its own, including the root package of each module. */
    @ArchTest
    static final ArchRule packagesAreFreeOfCycles =
            slices().matching("dev.vedette.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule transferStepsMeetOnlyInThePipeline = slices().matching(
                    "dev.vedette.tools.transfer.(check|keep|fence|verify)..")
            .should()
            .notDependOnEachOther();

    @ArchTest
    static final ArchRule theCopyKnowsNoOtherStep = noClasses()
            .that()
            .resideInAPackage("dev.vedette.tools.transfer.[copy|destination|deployment|report]..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("dev.vedette.tools.transfer.[check|keep|fence|verify]..");

    @ArchTest
    static final ArchRule serversDoNotUseTheConsole = noClasses()
            .that()
            .resideInAnyPackage("dev.vedette.[process|membership|server|training]..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage(CONSOLE)
            .because("servers and sentinels run without the console");

    /** The blocking socket depends on no library. In the programs, {@link SharedResolver} serves it. */
    @ArchTest
    static final ArchRule thereIsOneResolver = noClasses()
            .that()
            .doNotBelongToAnyOf(HostNames.class, RawConnection.class)
            .should()
            .accessTargetWhere(JavaAccess.Predicates.target(
                    DescribedPredicate.and(owner(assignableTo(InetAddress.class)), nameMatching("get(All)?ByName"))))
            .because("only HostNames keeps working while the name server fails");

    @ArchTest
    static final ArchRule nothingIsNamedForEverything =
            noClasses().should().haveNameMatching("[^$]*(Manager|Helper|Utils?|Common|Misc)");

    @ArchTest
    static final ArchRule onlyDebugSleepAndThreadsOfTheirOwnSleep = noClasses()
            .that()
            .haveSimpleNameNotEndingWith("DebugCommands")
            .and()
            .doNotHaveSimpleName("BackgroundPace")
            .and()
            .doNotHaveFullyQualifiedName("dev.vedette.node.feed.Worker")
            .should()
            .callMethodWhere(target(owner(assignableTo(Thread.class))).and(target(nameMatching("sleep"))));

    @ArchTest
    static final ArchRule nobodyWritesToStandardError = noClasses()
            .should()
            .accessField(System.class, "err")
            .because("a line there makes supervisors and Redis's own test suites take the start for failed");
}
