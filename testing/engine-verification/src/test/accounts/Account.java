package org.acme;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.PreUpdate;
import jakarta.persistence.Table;
import jakarta.persistence.Transient;

/** It has no version, so only the lock and the fence protect it. */
@Entity
@Table(name = "account")
public class Account {

  @Id long id;
  long balance;
  @Transient Runnable beforeUpdate = () -> {};

  @PreUpdate
  void updating() {
    beforeUpdate.run();
  }
}
