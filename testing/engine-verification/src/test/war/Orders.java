package org.acme;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

/** Payara looks for health checks only in a WAR that has a resource or a check of its own. */
@Path("orders")
public class Orders {

  @GET
  public String list() {
    return "";
  }
}
