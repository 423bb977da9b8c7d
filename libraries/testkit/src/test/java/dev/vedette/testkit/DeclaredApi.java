package dev.vedette.testkit;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.properties.HasModifiers;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the public signatures of compiled classes with the lists in {@code docs/reference/api}. */
public final class DeclaredApi {

    private static final String INTERNAL = "org.jetbrains.annotations.ApiStatus$Internal";

    private final JavaClasses classes;
    private final Set<String> declared;
    private final Set<String> exposed;

    DeclaredApi(JavaClasses classes, Set<String> declared) {
        assertFalse(declared.isEmpty(), "no signatures are declared");
        this.classes = classes;
        this.declared = declared;
        this.exposed = classes.stream()
                .filter(DeclaredApi::isExposed)
                .flatMap(DeclaredApi::signatures)
                .collect(Collectors.toSet());
    }

    /** Reads the main classes of a package and its subpackages, and the lists with the given file names. */
    public static DeclaredApi of(String rootPackage, String... lists) throws IOException {
        Set<String> declared = new HashSet<>();
        for (String list : lists) {
            declared.addAll(
                    Files.readAllLines(Checkout.file("docs/reference/api").resolve(list)));
        }
        return new DeclaredApi(
                new ClassFileImporter()
                        .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                        .withImportOption(location -> !location.contains("-tests.jar"))
                        .importPackages(rootPackage),
                declared);
    }

    /**
     * Fails unless the declared API is kept, the rest is marked internal, every public field is final, only the adapters
     * use Vert.x's internals, and {@link ClientSockets} holds.
     */
    public void check() {
        assertSubset(declared, exposed, "Declared API is missing or marked internal; restore it:");
        assertSubset(
                exposed,
                declared,
                "Mark these or their packages @ApiStatus.Internal, or list them in docs/reference/api:");
        VertxInternalsRule.check(classes);
        ClientSockets.check(classes);
        fields().that()
                .arePublic()
                .should()
                .beFinal()
                .because("state changes through its owner")
                .allowEmptyShould(true)
                .check(classes);
    }

    private static void assertSubset(Set<String> lines, Set<String> allowed, String problem) {
        Set<String> others = new TreeSet<>(lines);
        others.removeAll(allowed);
        assertTrue(others.isEmpty(), () -> problem + "\n" + String.join("\n", others));
    }

    private static boolean isExposed(JavaClass type) {
        return isPublic(type)
                && !type.isAnnotatedWith(INTERNAL)
                && type.getEnclosingClass()
                        .map(DeclaredApi::isExposed)
                        .orElseGet(() -> !type.getPackage().isAnnotatedWith(INTERNAL));
    }

    private static Stream<String> signatures(JavaClass type) {
        Stream<String> members = Stream.<Set<? extends JavaMember>>of(
                        type.getConstructors(), type.getAllMethods(), type.getAllFields())
                .<JavaMember>flatMap(Set::stream)
                .filter(member -> isPublic(member) && !member.isAnnotatedWith(INTERNAL))
                .filter(member -> !member.getModifiers().contains(JavaModifier.SYNTHETIC))
                .filter(member -> member.getOwner().equals(type) || isInherited(member))
                .map(DeclaredApi::signature);
        return Stream.concat(Stream.of("type"), members).map(text -> type.getName() + " " + text);
    }

    /** Only members inherited from Vedette's own API count. Static methods of interfaces are not inherited. */
    private static boolean isInherited(JavaMember member) {
        JavaClass owner = member.getOwner();
        return owner.getPackageName().startsWith("dev.vedette.")
                && isExposed(owner)
                && !(member instanceof JavaMethod
                        && owner.isInterface()
                        && member.getModifiers().contains(JavaModifier.STATIC));
    }

    private static String signature(JavaMember member) {
        if (member instanceof JavaField field) {
            return field.getName() + " " + name(field.getRawType());
        }
        JavaCodeUnit code = (JavaCodeUnit) member;
        String parameters =
                code.getRawParameterTypes().stream().map(DeclaredApi::name).collect(Collectors.joining(",", "(", ")"));
        return code.isConstructor()
                ? "new" + parameters
                : code.getName() + parameters + " " + name(code.getRawReturnType());
    }

    private static String name(JavaClass type) {
        return type.isArray() ? name(type.getComponentType()) + "[]" : type.getName();
    }

    private static boolean isPublic(HasModifiers element) {
        return element.getModifiers().contains(JavaModifier.PUBLIC);
    }
}
