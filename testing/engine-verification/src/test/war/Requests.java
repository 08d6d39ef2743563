package org.acme;

import io.election.api.NotLeaderException;
import jakarta.ejb.EJB;
import jakarta.ejb.EJBException;
import jakarta.ejb.Schedule;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Application;

/** Calls the method of a job from the start, from a timer and from requests. */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
@Path("/")
public class Requests {

  /** Serves the resource. */
  @ApplicationPath("/call")
  public static class Root extends Application {}

  @EJB Exports exports;

  public void atStart(@Observes Startup event) {
    System.out.println("the call of the start " + outcome(exports::export));
  }

  @Schedule(hour = "*", minute = "*", second = "*", persistent = false)
  void tick() {
    System.out.println("the call of a timer " + outcome(exports::export));
  }

  @GET
  @Path("job")
  public String job() {
    return outcome(exports::export);
  }

  @GET
  @Path("optional")
  public String optional() {
    return outcome(exports::optional);
  }

  private static String outcome(Runnable call) {
    try {
      call.run();
      return "returns";
    } catch (EJBException failure) {
      return failure.getCause() instanceof NotLeaderException ? "is refused" : failure.toString();
    }
  }
}
