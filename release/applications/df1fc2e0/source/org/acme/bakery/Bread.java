package org.acme.bakery;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** Only the lock protects this entity. */
@Entity
public class Bread {
  @Id long id;
  int sold;
  int price;
}
