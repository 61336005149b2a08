package harness.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.DayOfWeek;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the order of immutable sets and maps. */
final class OrderTest {
    @Test
    void elementsWithTheSameHashAreOrderedByTheirText() {
        assertEquals(List.of("Aa", "BB"), List.copyOf(Order.fixed(Set.of("BB", "Aa"))));
    }

    @Test
    void constantsAreOrderedAsDeclaredBecauseTheirHashesVary() {
        assertEquals(List.of(DayOfWeek.values()), List.copyOf(Order.fixed(Set.of(DayOfWeek.values()))));
    }

    @Test
    void mapIsOrderedByItsKeys() {
        assertEquals(
                "{1=c, 2=b, 3=a}", Order.fixed(Map.of(3, "a", 1, "c", 2, "b")).toString());
    }

    @Test
    void resultStaysImmutable() {
        assertThrows(
                UnsupportedOperationException.class,
                () -> Order.fixed(Set.of(1, 2)).add(3));
    }
}
