package org.acme;

import io.election.api.Elections;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;

@ApplicationScoped
public class QuarkusBank extends Bank {

  static void start(@Observes Startup event, Bank bank, Elections elections) {
    new Teller(bank, elections, Thread::new).start();
  }
}
