package io.election.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.internal.KeyedNames;
import io.election.api.named.ElectionName;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Year;
import java.time.YearMonth;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The names are a stored format, so no expected text here may ever change. */
class LockNamesTest {

  private record AccountId(long value) {}

  private record Pair(long first, long second) {}

  private record Nested(AccountId id) {}

  private enum Colour {
    RED {
      @Override
      public String toString() {
        return "red";
      }
    }
  }

  @Test
  void readablePartsStayReadable() {
    assertThat(
            LockNames.of(
                "pay_v1.2-x",
                -7,
                Colour.RED,
                LocalDate.of(2027, 1, 4),
                UUID.fromString("123E4567-E89B-12D3-A456-426614174000")))
        .isEqualTo(
            "election-key/pay_v1.2-x=-7,RED,2027-01-04,123e4567-e89b-12d3-a456-426614174000");
  }

  @Test
  void monthAndYearAreTheKeysOfTheirTexts() {
    assertThat(LockNames.of("close", YearMonth.of(2027, 1), Year.of(2026)))
        .isEqualTo("election-key/close=2027-01,2026")
        .isEqualTo(LockNames.of("close", "2027-01", 2026));
    assertThatThrownBy(() -> LockNames.of("close", Instant.EPOCH))
        .hasMessageContainingAll("java.time.Instant", "a YearMonth, a Year");
  }

  @Test
  void allFormsOfANumberAreOneKey() {
    assertThat(
            List.<Object>of(
                (byte) 42, (short) 42, 42, 42L, BigInteger.valueOf(42), "42", new AccountId(42)))
        .map(part -> LockNames.of("account", part))
        .containsOnly("election-key/account=42");
  }

  @Test
  void aRefusedNameDoesNotFloodOrForgeTheLog() {
    for (String lock : new String[] {"a\nINFO forged", "a".repeat(100_000)}) {
      assertThatThrownBy(() -> LockNames.of(lock, 1))
          .hasMessageEndingWith("hyphens, unlike this long or unprintable one");
    }
  }

  @Test
  void otherTextBecomesItsDigest() {
    assertThat(LockNames.of("user", "bob@example.org", 1))
        .isEqualTo(
            "election-key/user=~686b5e4cf4f963adf8f51468a48028ef8d15bd02fa335f821279a3d1678c9615,1");
    assertThat(LockNames.of("user", "Zoë"))
        .isEqualTo(
            "election-key/user=~c6a12698582fc1104ea24107a2d7268145ff06ef859707729d01fd060897f067");
    assertThat(LockNames.of("user", "a".repeat(65)))
        .isEqualTo(
            "election-key/user=~635361c48bb9eab14198e76ea8ab7f1a41685d6ad62aa9146d301d4f17eb0ae0");
  }

  @Test
  void oneDigestReplacesAllPartsBeyond240Bytes() {
    String part = "a".repeat(64);
    assertThat(LockNames.of("user", part, part, part, "b".repeat(27)))
        .hasSize(240)
        .doesNotContain("~");
    assertThat(LockNames.of("user", part, part, part, "b".repeat(28)))
        .isEqualTo(
            "election-key/user=~~a553d9c35ae6059c9509cdae6526844e7af73fb7fa99e289609a51dd11781eb5");
  }

  @Test
  void differentKeysNeverShareAName() {
    String digested = LockNames.of("a", "x y");
    assertThat(
            List.of(
                LockNames.of("a", "b", "c"),
                LockNames.of("a", "b,c"),
                LockNames.of("a", "bc"),
                LockNames.of("a", "Bc"),
                LockNames.of("a", "bc "),
                LockNames.of("a", "b/events"),
                LockNames.of("a", "é"),
                LockNames.of("a", "e\u0301"),
                LockNames.of("a", "\0".repeat(100_000)),
                LockNames.of("ab", "c"),
                digested,
                LockNames.of("a", digested.substring(digested.indexOf('~')))))
        .doesNotHaveDuplicates()
        .allMatch(name -> KeyedNames.isKey(ElectionName.check(name)));
  }

  @Test
  void onlyTheNameOfAKeyHasAnotherLock() {
    assertThat(KeyedNames.lockOf(LockNames.of("account", "a=b"))).isEqualTo("account");
    assertThat(List.of("stock", "a=b", "election-key-floor", "election-key/a", "election-key/=1"))
        .allMatch(name -> !KeyedNames.isKey(name) && KeyedNames.lockOf(name).equals(name));
  }

  @Test
  void unusableKeysAreRefusedWithoutTheirText() {
    assertRefused("a key of the lock a is null", (Object) null);
    assertRefused("a key of the lock a is null", (Object[]) null);
    assertRefused("a key of the lock a is missing");
    assertRefused("a key of the lock a is an empty text", 1, "");
    assertRefused("a key of the lock a contains a lone surrogate", "\uD800");
    for (Object part : List.of(1.5, 'c', true, new Pair(1, 2), new Nested(new AccountId(1)))) {
      assertRefused("a key of the lock a has the type ", part);
    }
  }

  @Test
  void aLockNeedsAPlainName() {
    for (String lock : List.of("", "a=b", "a/b", "ä", "a".repeat(65))) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> LockNames.of(lock, 1))
          .withMessageStartingWith("the name of a lock with keys must have 1 to 64");
    }
  }

  private static void assertRefused(String message, Object... parts) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> LockNames.of("a", parts))
        .withMessageStartingWith(message);
  }
}
