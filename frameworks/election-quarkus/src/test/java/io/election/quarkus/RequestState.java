package io.election.quarkus;

import jakarta.enterprise.context.RequestScoped;

/** Stands for what a database library keeps for each request. */
@RequestScoped
public class RequestState {

  private int uses;

  public int use() {
    return ++uses;
  }
}
