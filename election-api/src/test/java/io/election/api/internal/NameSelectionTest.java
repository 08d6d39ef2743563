package io.election.api.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.named.NamedRequest.Browse;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NameSelectionTest {

  @Test
  void requestIsThatForTheFirstNameWithTheOthersBeforeItsPrefix() {
    assertThat(NameSelection.request(List.of("billing", "orders", "mail")))
        .isEqualTo(new Browse("billing", " and.6.orders4.mail", 1));
  }

  @Test
  void namesStayText() {
    List<String> names = List.of("!", "3.a", "17", " and.1.x", "Zürich/😀", "a&b=%20+");

    assertThat(NameSelection.namesIn(NameSelection.request(names))).isEqualTo(names);
  }

  @Test
  void firstNameThatAnOlderNodeWouldSkipIsAskedAlone() {
    assertThat(NameSelection.request(List.of(" a", "b"))).isEqualTo(new Browse(" a", "", 1));
  }

  @Test
  void requestIsBoundedInNamesAndInBytes() {
    List<String> many = IntStream.range(0, 100).mapToObj(number -> "n" + number).toList();
    List<String> wide = many.stream().map(name -> "ü".repeat(125) + name).toList();

    assertThat(NameSelection.namesIn(NameSelection.request(many))).isEqualTo(many.subList(0, 50));
    assertThat(NameSelection.namesIn(NameSelection.request(wide))).isEqualTo(wide.subList(0, 2));
    assertThat(NameSelection.namesIn(new Browse("a", " and." + "1.b".repeat(50), 1))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " and.", " and.0.", " and.9.b", " and.1.bc", " and.99999999999.b"})
  void anyOtherTextAsksForAPage(String after) {
    assertThat(NameSelection.namesIn(new Browse("a", after, 1))).isEmpty();
  }

  @Test
  void pageAfterANameThatLooksLikeASelectionStaysAPage() {
    assertThat(NameSelection.namesIn(new Browse("", " and.1.b", 1))).isEmpty();
    assertThat(NameSelection.namesIn(new Browse(" and", " and.1.b", 1))).isEmpty();
  }
}
