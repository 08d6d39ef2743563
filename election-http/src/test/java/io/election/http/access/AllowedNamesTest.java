package io.election.http.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.security.Principal;
import java.util.Map;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AllowedNamesTest {

  private static String names(Principal user, String key) {
    Map<String, String> keys = Map.of("election.security.elect." + key, "billing");
    return AllowedNames.of(
        user,
        new SmallRyeConfigBuilder().withSources(new PropertiesConfigSource(keys, "", 1)).build());
  }

  @ParameterizedTest
  @CsvSource({"shop", "my.shop", "ada@shop"})
  void aKeyCountsWithAndWithoutQuotes(String user) {
    assertThat(names(() -> user, user)).isEqualTo("billing");
    assertThat(names(() -> user, '"' + user + '"')).isEqualTo("billing");
    assertThat(names(() -> user, "other")).isEqualTo("*");
  }

  @Test
  void aCertificateIsKnownByItsCommonNameOrItsWholeSubject() {
    X500Principal ada = new X500Principal("CN=ada, O=shop");

    assertThat(names(ada, "ada")).isEqualTo("billing");
    assertThat(names(ada, "\"CN=ada,O=shop\"")).isEqualTo("billing");
  }
}
