package io.election.api.named;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LookalikeNamesTest {

  @Test
  void loneSurrogateIsRefusedAndAPairIsNot() {
    assertThatIllegalArgumentException().isThrownBy(() -> ElectionName.check("a" + (char) 0xD800));
    assertThatIllegalArgumentException().isThrownBy(() -> ElectionName.check((char) 0xDC00 + "a"));
    assertThat(ElectionName.check(Character.toString(0x1F600))).hasSize(2);
  }

  @Test
  void onlyALookalikeIsShownEscaped() {
    assertThat(ElectionName.shown("büro 1")).isEqualTo("büro 1");
    assertThat(ElectionName.shown("a ")).isEqualTo("\"a \"");
    assertThat(ElectionName.shown("a" + (char) 0x200B)).isEqualTo("\"a\\u200b\"");
    assertThat(ElectionName.shown("bu" + (char) 0x308 + "ro")).isEqualTo("\"bu\\u0308ro\"");
    assertThat(ElectionName.shown("\"a \"")).isNotEqualTo(ElectionName.shown("a "));
  }

  @Test
  void warningsComeOnceForANameAndAreBounded() {
    List<String> log = new ArrayList<>();
    LookalikeWarnings warnings = new LookalikeWarnings(log::add);

    List.of("a", "a ", "a ").forEach(warnings::check);
    assertThat(log).hasSize(1);
    for (int number = 0; number < 100; number++) {
      warnings.check(number + " ");
    }
    assertThat(log).hasSize(20).last().asString().endsWith("get no warning");
  }
}
