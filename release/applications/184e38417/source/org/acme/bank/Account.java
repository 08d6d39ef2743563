package org.acme.bank;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** Only the lock for its key protects this entity. */
@Entity
@Table(name = "account")
public class Account {
  @Id long id;
  long balance;

  /** The token of the last deposit. */
  long token;
}
