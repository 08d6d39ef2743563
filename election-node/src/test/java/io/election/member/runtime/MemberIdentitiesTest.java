package io.election.member.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Configuration;
import io.election.api.Member;
import io.election.api.transport.MemberCertificate;
import io.election.fixtures.certificates.CertificateAuthority;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberIdentitiesTest {

  private static final CertificateAuthority AUTHORITY = new CertificateAuthority("members");
  private static final List<Member> MEMBERS =
      List.of(Member.of(1, "a.shop.test:7101"), Member.of(2, "b.shop.test:7101"));

  private static MemberCertificate of(String names) {
    return new MemberCertificate(AUTHORITY.issue(names.split(" ", -1)).certificate());
  }

  @ParameterizedTest
  @CsvSource({
    "A.shop.test, false, true",
    "b.shop.test, true, false",
    "*.shop.test, false, false",
    "*.shop.test, true, true",
    "*.test, true, false",
    "a.shop.test b.shop.test, false, false",
    "a.shop.test b.shop.test, true, true",
    "a.shop.test node-2, true, false"
  })
  void aCertificateForSeveralMembersNeedsTheSecret(
      String own, boolean hasSecret, boolean isAccepted) {
    assertThat(new MemberIdentities("shop", MEMBERS, List.of(), hasSecret).acceptOwn(of(own), 1))
        .isEqualTo(isAccepted);
  }

  @ParameterizedTest
  @CsvSource({
    "a.shop.test, false, true, false",
    "a.shop.test., false, true, false",
    "B.shop.test, false, false, true",
    "*.shop.test, false, false, false",
    "*.shop.test, true, true, true",
    "*.test, true, false, false",
    "a.shop.test b.shop.test, false, false, true"
  })
  void aHostWithAFinalDotHasTheCertificateOfTheHostWithoutIt(
      String names, boolean hasSecret, boolean isOwn, boolean isNodeTwo) {
    List<Member> dotted =
        List.of(Member.of(1, "a.shop.test.:7101"), Member.of(2, "b.shop.test.:7101"));
    MemberIdentities identities = new MemberIdentities("shop", dotted, List.of(), hasSecret);

    assertThat(identities.acceptOwn(of("a.shop.test"), 1)).isTrue();
    assertThat(identities.acceptOwn(of(names), 1)).isEqualTo(isOwn);
    assertThat(identities.identifies(of(names), 2)).isEqualTo(isNodeTwo);
  }

  @ParameterizedTest
  @CsvSource({
    "a.shop.test, b.shop.test, false, true",
    "a.shop.test, node-2, false, true",
    "a.shop.test, a.shop.test, true, false",
    "a.shop.test, *.shop.test, false, false",
    "*.shop.test, *.shop.test, true, true",
    "a.shop.test, b.shop.test node-3, true, false",
    "node-1, b.shop.test, false, false",
    "node-1 a.shop.test, *.shop.test, true, false"
  })
  void hostNamesCountOnlyWhereTheOwnCertificateHasNoId(
      String own, String shown, boolean hasSecret, boolean isNodeTwo) {
    MemberIdentities identities =
        new MemberIdentities("shop", MEMBERS, List.of("a.shop.test:7101"), hasSecret);

    assertThat(identities.acceptOwn(of(own), 1)).isTrue();
    assertThat(identities.identifies(of(shown), 2)).isEqualTo(isNodeTwo);
  }

  @ParameterizedTest
  @CsvSource({
    "a.shop.test, d.shop.test, false, false, true",
    "a.shop.test, b.shop.test, false, false, true",
    "a.shop.test, d.shop.test, true, true, false",
    "a.shop.test, other.shop.test, true, false, true",
    "a.shop.test, node-5, false, false, false",
    "node-1, d.shop.test, true, false, false"
  })
  void anUnlistedIdNeedsItsHostInTheFilesAndIsRememberedIfThatWouldHelp(
      String own, String shown, boolean hasLine, boolean isAccepted, boolean isRemembered) {
    List<Member> files = new ArrayList<>(MEMBERS);
    if (hasLine) {
      files.add(Member.of(4, "d.shop.test:7101"));
    }
    MemberIdentities identities = new MemberIdentities("shop", files, List.of(), false);
    identities.follow(() -> Configuration.first(MEMBERS));
    assertThat(identities.acceptOwn(of(own), 1)).isTrue();

    assertThat(identities.acceptClaim(of(shown), 4)).isEqualTo(isAccepted);

    assertThat(identities.refusedClaims()).isEqualTo(isRemembered ? List.of(4) : List.of());
    assertThat(identities.isListed(4)).isFalse();
  }

  @Test
  void onlyTheLatestClaimsAreKept() {
    MemberIdentities identities = new MemberIdentities("shop", MEMBERS, List.of(), false);
    assertThat(identities.acceptOwn(of("a.shop.test"), 1)).isTrue();
    MemberCertificate stranger = of("other.shop.test");

    for (int id = 100; id > 3; id--) {
      assertThat(identities.acceptClaim(stranger, id)).isFalse();
    }

    assertThat(identities.refusedClaims()).containsExactly(4, 5, 6, 7, 8);
  }
}
