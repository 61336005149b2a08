package harness.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import scala.jdk.javaapi.CollectionConverters;

/** Tests how the harness reaches classes whose names and signatures it does not know when it is compiled. */
final class ReleaseTest {
    @Test
    void privateMembersAreReachedThroughASubclass() {
        Base counter = new Base() {};
        Members.set(counter, "count", 4);
        assertEquals(6, Members.<Integer>call(counter, "plus", 2));
        assertEquals(4, Members.<Integer>get(counter, "count"));
        assertTrue(Members.has(counter, "count"));
        assertFalse(Members.has(counter, "sum"));
    }

    @Test
    void exceptionOfAMethodIsNotWrapped() {
        assertThrows(IOException.class, () -> Members.call(new Base(), "fail"));
    }

    @Test
    void classIsFoundByAnyOfItsNames() {
        assertEquals("ReplicaManager", Members.type("FormerName|ReplicaManager").getSimpleName());
    }

    @Test
    void missingMemberIsNamedWithItsClass() {
        String base = Base.class.getName();
        assertMisfit("it has no field " + base + ".sum", () -> Members.get(new Base(), "sum"));
        assertMisfit("it has no method " + base + ".plus", () -> Members.call(new Base(), "plus"));
        assertMisfit("it has no method " + base + ".minus", () -> Wiring.of().call(new Base(), "minus"));
        assertMisfit("it has no class New or Old", () -> Members.type("New|Old"));
    }

    @Test
    void misfitThatAFutureHasCaughtIsNotLost() {
        Runnable step = () -> CompletableFuture.completedFuture("Absent").thenApply(Members::type);
        assertMisfit("it has no class Absent", () -> Misfit.expose(step));
    }

    @Test
    void parametersAreFilledByTypeOrWithBlanks() {
        Part part = Wiring.of("text", 7).make(Part.class);
        assertEquals(new Part(7, "text", Optional.empty(), false), part);
    }

    @Test
    void nameOfAParameterComesBeforeItsType() {
        assertEquals(
                "named",
                Wiring.of("typed").with("name", "named").make(Part.class).name());
    }

    @Test
    void collectionsOfScalaAndJavaAreReadAlike() {
        List<Integer> ids = List.of(3, 1, 2);
        assertEquals("[1, 2, 3]", Arrays.toString(Values.ids(ids)));
        assertEquals(
                "[1, 2, 3]",
                Arrays.toString(Values.ids(CollectionConverters.asScala(ids).toSet())));
        assertEquals(Map.of(1, 2), Values.map(new scala.collection.immutable.Map.Map1<>(1, 2)));
        assertEquals(-1, Values.number(scala.Option.empty(), -1));
        assertEquals(5, Values.number(Optional.of(5), -1));
    }

    private static void assertMisfit(String message, Runnable code) {
        assertEquals(message, assertThrows(Misfit.class, code::run).getMessage());
    }

    /** Its widest constructor is the canonical one, which keeps the names of its parameters. */
    public record Part(int id, String name, Optional<String> rack, boolean isFenced) {
        public Part(int id) {
            this(id, "narrow", Optional.of("rack"), true);
        }
    }

    private static class Base {
        private int count;

        private int plus(int more) {
            return count + more;
        }

        private void fail() throws IOException {
            throw new IOException();
        }
    }
}
