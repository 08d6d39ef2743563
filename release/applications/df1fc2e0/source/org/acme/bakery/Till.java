package org.acme.bakery;

import io.election.api.Exclusive;
import io.election.api.Fenced;
import io.election.api.WaitAtMost;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import org.springframework.transaction.annotation.Transactional;

/** Changes entities under the lock {@code stock}. */
@Exclusive("stock")
@Transactional
public class Till {

  @PersistenceContext private EntityManager entities;

  @WaitAtMost("60s")
  @Fenced
  public Bread sellBread(long id) {
    Bread bread = entities.find(Bread.class, id);
    bread.sold++;
    return bread;
  }

  @Fenced
  public void sellCake(long id) {
    entities.find(Cake.class, id).sold++;
  }
}
