package org.acme.bakery;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Version;

/** The database refuses the write of an old copy of this entity. */
@Entity
public class Cake {
  @Id long id;
  int sold;
  @Version int version;
}
