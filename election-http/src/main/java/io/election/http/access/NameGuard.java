package io.election.http.access;

import io.election.api.internal.ReservedNames;
import io.election.http.json.Problem;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import java.util.Optional;

/** Decides which names an applicant may lead. */
@ApplicationScoped
public class NameGuard {

  private final ReservedNames reserved;

  NameGuard(Instance<ReservedNames> reserved) {
    this.reserved = reserved.isResolvable() ? reserved.get() : _ -> Optional.empty();
  }

  /** Returns why the applicant may not lead this name, or nothing if it may. */
  public Optional<Problem> refuse(Applicant applicant, String name) {
    return applicant
        .refuse(name)
        .or(() -> reserved.refusal(name).map(why -> new Problem(403, why)));
  }
}
