# shellcheck shell=bash
# Continues reader.sh for a reader whose application uses Spring Integration.

# A flow in the role billing, which yields when the file "yield" appears. The replica prints who leads.
flowWithRole() {
  put src/main/java/org/acme/Flows.java <<'END'
package org.acme;

import io.election.api.Election;
import io.election.api.LeaderChanged;
import java.io.File;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.integration.dsl.IntegrationFlow;
import org.springframework.integration.dsl.Pollers;

@Configuration
public class Flows {

  @Bean
  IntegrationFlow invoices(Election election) {
    return IntegrationFlow.fromSupplier(
            () -> "sends invoices",
            adapter -> adapter.poller(Pollers.fixedDelay(200)).role("billing").autoStartup(false))
        .handle(message -> {
          System.out.println(message.getPayload());
          if (new File("yield").delete()) {
            election.yieldLeadership();
          }
        })
        .get();
  }

  @EventListener
  void changed(LeaderChanged event) {
    event.leader().ifPresent(leader -> System.out.println("sees " + leader.id()));
  }
}
END
}

invoices() {
  grep -c 'sends invoices' "$1" || :
}

sendsMoreThan() {
  (($(invoices "$1") > $2))
}

# On a busy machine, ada's rest can end before bob has asked.
yieldsToBob() {
  touch yield
  sendsMoreThan bob.txt 0
}

# The flow runs on ada, on bob after ada has yielded, and on ada again after bob has stopped.
roleMoves() {
  local sent
  export ELECTION_CLIENT_TTL=15s
  java -jar target/*.jar --election.client.name=ada >ada.txt 2>&1 &
  eventually sendsMoreThan ada.txt 0
  # In another directory, so that only ada finds the file.
  (cd target && exec java -jar ./*.jar --election.client.name=bob) >bob.txt 2>&1 &
  eventually grep 'sees ada' bob.txt
  (($(invoices bob.txt) == 0))
  eventually yieldsToBob
  eventually grep 'sees bob' ada.txt
  rm -f yield
  sent=$(invoices ada.txt)
  eventually sendsMoreThan bob.txt 10
  (($(invoices ada.txt) == sent))
  kill "$!"
  eventually sendsMoreThan ada.txt "$sent"
  close
}
