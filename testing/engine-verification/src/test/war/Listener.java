package org.acme;

import io.election.api.LeadershipAcquired;
import io.election.api.LeadershipLost;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.event.Observes;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Prints what an observer finds around it. */
@RequestScoped
public class Listener {

  void acquired(@Observes LeadershipAcquired event) throws NamingException {
    boolean hasLoader =
        Thread.currentThread().getContextClassLoader().equals(Listener.class.getClassLoader());
    System.out.println(
        "acquired in " + InitialContext.doLookup("java:app/AppName") + ", own loader " + hasLoader);
  }

  void lost(@Observes LeadershipLost event) {
    System.out.println("lost leadership");
  }
}
