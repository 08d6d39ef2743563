package org.acme;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.PostPersist;
import jakarta.persistence.Table;

/** JPA writes it during the commit, after the fence was checked. */
@Entity
@Table(name = "entry")
public class Entry {

  @Id String id;
  String lane;
  long token;

  /** Lets some freezes fall between the check and the commit. */
  @PostPersist
  void written() {
    Lanes.pause(15);
  }
}
