package dev.vedette.testkit;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.vertx.core.internal.ContextInternal;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.junit.jupiter.api.Test;

public class DeclaredApiTest {

    private static final String READ = "read(byte[][]) int";

    public interface Sample {
        int read(byte[][] words);

        @ApiStatus.Internal
        void tune();
    }

    @ApiStatus.Internal
    public interface Hidden {}

    @ApiStatus.Internal
    public static final class Mutable {
        public int count;
    }

    private static void check(String... members) {
        Set<String> declared = Stream.of(members)
                .map(member -> Sample.class.getName() + " " + member)
                .collect(Collectors.toSet());
        new DeclaredApi(new ClassFileImporter().importClasses(Sample.class, Hidden.class), declared).check();
    }

    private static void assertRejected(String signature, String... members) {
        String message = String.valueOf(
                assertThrows(AssertionError.class, () -> check(members)).getMessage());
        assertTrue(message.contains(signature), message);
    }

    @Test
    void acceptsAnExactList() {
        check("type", READ);
    }

    @Test
    void rejectsARemovedSignature() {
        assertRejected("read() int", "type", READ, "read() int");
    }

    @Test
    void rejectsADeclaredSignatureThatIsMarkedInternal() {
        assertRejected("tune() void", "type", READ, "tune() void");
    }

    @Test
    void rejectsAnUndeclaredSignature() {
        assertRejected(READ, "type");
    }

    @Test
    void rejectsAPublicMutableFieldEvenInAnInternalClass() {
        String name = Sample.class.getName();
        DeclaredApi api = new DeclaredApi(
                new ClassFileImporter().importClasses(Sample.class, Mutable.class),
                Set.of(name + " type", name + " " + READ));
        String message = assertThrows(AssertionError.class, api::check).toString();
        assertTrue(message.contains("Mutable.count"), message);
    }

    @Test
    void rejectsVertxInternalsOutsideTheAdapter() {
        class Direct implements BooleanSupplier {
            @Override
            public boolean getAsBoolean() {
                return ContextInternal.current() != null;
            }
        }
        String message = assertThrows(
                        AssertionError.class,
                        () -> VertxInternalsRule.check(new ClassFileImporter().importClasses(Direct.class)))
                .toString();
        assertTrue(message.contains("ContextInternal.current()"), message);
    }
}
