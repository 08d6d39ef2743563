package org.acme;

import io.election.api.LeadershipAcquired;
import io.election.api.LeadershipLost;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Shutdown;
import jakarta.enterprise.event.Startup;
import jakarta.inject.Inject;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Prints what an observer finds around it. */
@ApplicationScoped
public class Listener {

  /** Fails without a request context. */
  @RequestScoped
  public static class Request {
    @SuppressWarnings("BanJNDI")
    String application() throws NamingException {
      return InitialContext.doLookup("java:app/AppName");
    }
  }

  @Inject Request request;

  void acquired(@Observes LeadershipAcquired event) throws NamingException {
    boolean hasLoader =
        Thread.currentThread().getContextClassLoader().equals(Listener.class.getClassLoader());
    System.out.println("acquired in " + request.application() + ", own loader " + hasLoader);
  }

  void started(@Observes Startup event) {
    System.out.println("application started");
  }

  void stopped(@Observes Shutdown event) {
    System.out.println("application stopped");
  }

  void lost(@Observes LeadershipLost event) {
    System.out.println("lost leadership");
  }
}
