package org.acme;

import io.election.api.LeaderScheduler;
import org.acme.journal.Tenants;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;

@Component
@Profile("tenants")
class TenantsOnElection {

  TenantsOnElection(LeaderScheduler scheduler) {
    for (String id : Tenants.ids()) {
      scheduler.job(id).cron(Tenants.CRON).schedule(() -> Tenants.run(id));
    }
  }
}
