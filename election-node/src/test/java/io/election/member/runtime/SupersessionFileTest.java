package io.election.member.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Configuration;
import io.election.api.Member;
import io.election.engine.Supersession;
import io.election.member.keys.StartRefusedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SupersessionFileTest {
  @TempDir private Path directory;

  @Test
  void isReadAsItWasWrittenUntilItIsDeleted() {
    SupersessionFile file = new SupersessionFile(directory);
    Supersession lost =
        new Supersession(-5, new Configuration(7, 3, 2, true, List.of(new Member(1, "one", 7101))));

    file.write(lost);
    assertThat(file.read()).isEqualTo(lost);

    file.write(null);
    assertThat(file.read()).isNull();
  }

  @Test
  void damagedFileRefusesTheStart() throws IOException {
    Files.writeString(directory.resolve("election.superseded"), "");

    assertThatThrownBy(() -> new SupersessionFile(directory).read())
        .isInstanceOf(StartRefusedException.class)
        .hasMessageContaining("election.superseded");
  }
}
