package org.acme;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;

@Singleton
@Startup
public class WarSingleton {

  @PostConstruct
  void start() {
    Edition.failIn("singleton");
  }
}
