package org.acme;

import io.election.api.Elections;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;

@ApplicationScoped
public class WarBank extends Bank {

  @Resource ManagedThreadFactory threads;

  void start(@Observes Startup event, Bank bank, Elections elections) {
    new Teller(bank, elections, threads).start();
  }
}
