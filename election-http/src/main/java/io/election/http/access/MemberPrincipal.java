package io.election.http.access;

import io.election.api.file.Pem;
import io.election.api.file.TextFile;
import io.quarkus.arc.Unremovable;
import jakarta.inject.Singleton;
import org.jspecify.annotations.Nullable;

/**
 * The principal that other nodes see when this member takes part in named elections. The member
 * asks its own node as the same one, because sessions and tickets belong to a principal, and the
 * cluster's leadership moves to and from that node.
 */
@Singleton
@Unremovable
public class MemberPrincipal {

  private final Logins logins;

  MemberPrincipal(Logins logins) {
    this.logins = logins;
  }

  /**
   * Follows the order in which {@link AccessPolicy} looks at a request.
   *
   * @param user the user whose password the member sends; empty if it sends none
   * @param sendsSecret whether it logs in with the members' shared secret
   * @param certificate the chain that it shows, as PEM; null if it shows none
   * @return empty where a request counts as nobody's in particular
   */
  public String of(String user, boolean sendsSecret, @Nullable String certificate) {
    if (sendsSecret || !logins.arePossible()) {
      return "";
    }
    return user.isEmpty() && certificate != null ? subjectOf(certificate) : user;
  }

  /** Whether anybody can log in, so that named elections require a login or a member's proof. */
  public boolean areLoginsPossible() {
    return logins.arePossible();
  }

  private static String subjectOf(String pem) {
    return Pem.certificates(TextFile.of("the client's certificate", pem))
        .get(0)
        .getSubjectX500Principal()
        .getName();
  }
}
