package io.election.framework.entities.model;

import io.election.framework.entities.model.Model.Cart;
import io.election.framework.entities.model.Model.Firm;
import io.election.framework.entities.model.Model.Letter;
import io.election.framework.entities.model.Model.Rate;
import io.election.framework.entities.model.Model.Subject;
import io.election.framework.entities.model.Model.Ticket;
import io.election.framework.entities.model.Model.Voucher;

/** What a caller, its rival or a body can do to a cart, or to an entity beside it. */
enum Change {
  TOTAL,
  SEEN,
  LAZY,
  STREET,
  ZIP,
  JSON,
  SLOT,
  RECORD,
  PRICE,
  /** Makes two attributes share one embeddable. */
  DEPOSIT,
  PHONES,
  BUYER,
  NEW_LINE,
  NO_LINE,
  AMOUNT,
  NO_PIECE,
  /** Only a rival makes it, because it spoils the set of the session that does. */
  QUANTITY,
  ORDER,
  STEP,
  KEY,
  TAG,
  /** Replaces the collection itself. */
  NEW_TAGS,
  WATCHER,
  SUBCLASS,
  VERSIONED,
  NO_SEAT,
  /** Adds to the voucher, and creates it if it is missing. */
  TOP_UP,
  /** Writes a receipt for the voucher and deletes it, unless it is missing. */
  REDEEM,
  LOB,
  CONVERTED,
  CACHED,
  CACHED_SET;

  Class<? extends Subject> subject() {
    return switch (this) {
      case SUBCLASS -> Firm.class;
      case VERSIONED, NO_SEAT -> Ticket.class;
      case TOP_UP, REDEEM -> Voucher.class;
      case LOB, CONVERTED -> Letter.class;
      case CACHED, CACHED_SET -> Rate.class;
      default -> Cart.class;
    };
  }

  /** Returns the first change of the same attribute. */
  Change attribute() {
    return switch (this) {
      case ZIP -> STREET;
      case NO_LINE, AMOUNT -> NEW_LINE;
      case QUANTITY -> NO_PIECE;
      case STEP -> ORDER;
      case NEW_TAGS -> TAG;
      case NO_SEAT -> VERSIONED;
      case REDEEM -> TOP_UP;
      default -> this;
    };
  }

  boolean concernsCollection() {
    return switch (attribute()) {
      case SLOT, PHONES, NEW_LINE, NO_PIECE, ORDER, KEY, TAG, WATCHER, CACHED_SET -> true;
      default -> false;
    };
  }

  /** Returns whether another change can alter what this one shows. */
  boolean dependsOn(Change other) {
    return attribute() == other.attribute()
        || (this == DEPOSIT && other == PRICE)
        || (this == BUYER && other == SUBCLASS);
  }
}
