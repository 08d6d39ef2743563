package org.acme.shop;

import jakarta.persistence.Cacheable;
import jakarta.persistence.CascadeType;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Embedded;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.Lob;
import jakarta.persistence.ManyToMany;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OneToOne;
import jakarta.persistence.OrderBy;
import jakarta.persistence.OrderColumn;
import jakarta.persistence.PreUpdate;
import jakarta.persistence.Version;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.hibernate.annotations.Cache;
import org.hibernate.annotations.CacheConcurrencyStrategy;
import org.hibernate.annotations.DynamicUpdate;
import org.hibernate.annotations.Fetch;
import org.hibernate.annotations.FetchMode;
import org.hibernate.annotations.Filter;
import org.hibernate.annotations.FilterDef;
import org.hibernate.annotations.Formula;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.annotations.NaturalId;
import org.hibernate.annotations.OptimisticLockType;
import org.hibernate.annotations.OptimisticLocking;
import org.hibernate.annotations.SoftDelete;
import org.hibernate.envers.Audited;
import org.hibernate.type.SqlTypes;

/** The entities of a shop. Each has one feature of JPA or Hibernate that a case needs. */
final class Model {
  private Model() {}

  @Entity(name = "item")
  static class Item {
    @Id long id;
    int sold;
    String secret;
  }

  /** A value object, which entities and a constant share. */
  @Embeddable
  static class Money {
    static final Money ZERO = new Money(0);

    private int cents;

    Money() {}

    Money(int cents) {
      this.cents = cents;
    }

    int cents() {
      return cents;
    }
  }

  @Embeddable
  record Size(int width, int height) {}

  @Entity(name = "wallet")
  static class Wallet {
    @Id long id;
    @Embedded Money balance = Money.ZERO;
    @Embedded Size size = new Size(0, 0);
  }

  @Embeddable
  static class Slot {
    String name;
    int used;

    Slot() {}

    Slot(String name) {
      this.name = name;
    }
  }

  @Entity(name = "desk")
  static class Desk {
    @Id long id;
    @Embedded Slot slot;
  }

  /** It is stored as JSON. */
  public static class Document {
    public int count;
    public List<String> notes = new ArrayList<>();
  }

  @Entity(name = "papers")
  static class Papers {
    @Id long id;

    @JdbcTypeCode(SqlTypes.JSON)
    Document document = new Document();

    @JdbcTypeCode(SqlTypes.JSON)
    Map<String, Integer> counts = new HashMap<>();

    List<String> words = new ArrayList<>();

    @ElementCollection @OrderColumn List<Slot> slots = new ArrayList<>();
  }

  @Entity(name = "voucher")
  static class Voucher {
    @Id long id;
    int amount;
  }

  @Entity(name = "coupon")
  @SoftDelete
  static class Coupon {
    @Id long id;
    int amount;
  }

  /** Row-level security shows its row only to a transaction that has named the tenant. */
  @Entity(name = "tenanted")
  static class Tenanted {
    @Id long id;
    int sold;
    String tenant;
  }

  @Entity(name = "tally")
  @DynamicUpdate
  static class Tally {
    @Id long id;
    int sold;
    int seen;

    @Formula("sold * 2")
    int twice;
  }

  @Entity(name = "letter")
  static class Letter {
    @Id long id;
    @Lob String body;
  }

  /** Spring Data's {@code @LastModifiedDate} is set by the same callback. */
  @Entity(name = "stamped")
  static class Stamped {
    @Id long id;
    int sold;
    int seen;
    Instant changed;

    @PreUpdate
    void stamp() {
      changed = Instant.now();
    }
  }

  @Entity(name = "tracked")
  @Audited(withModifiedFlag = true)
  static class Tracked {
    @Id long id;
    int sold;
    int seen;
    @ElementCollection Set<String> tags = new HashSet<>();
  }

  @Entity(name = "cart")
  static class Cart {
    @Id long id;
    String code;

    @OneToMany(mappedBy = "cart", cascade = CascadeType.ALL, orphanRemoval = true)
    List<Line> lines = new ArrayList<>();

    @OneToMany(mappedBy = "cart", cascade = CascadeType.ALL, orphanRemoval = true)
    Set<Part> parts = new HashSet<>();

    @OneToMany(mappedBy = "cart")
    @Fetch(FetchMode.SUBSELECT)
    List<Note> notes = new ArrayList<>();

    void add(int quantity) {
      Line line = new Line();
      line.quantity = quantity;
      line.cart = this;
      lines.add(line);
    }

    void remove(int quantity) {
      lines.removeIf(line -> line.quantity == quantity);
    }
  }

  @Entity(name = "line")
  static class Line {
    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    Long id;

    int quantity;

    @ManyToOne(fetch = FetchType.LAZY)
    Cart cart;
  }

  @Entity(name = "note")
  static class Note {
    @Id long id;

    @ManyToOne(fetch = FetchType.LAZY)
    Cart cart;
  }

  /** Its equality is that of Lombok's {@code @Data} or of a Kotlin data class. */
  @Entity(name = "part")
  static class Part {
    @Id long id;
    int quantity;

    @ManyToOne(fetch = FetchType.LAZY)
    Cart cart;

    @Override
    public boolean equals(Object other) {
      return other instanceof Part part && part.id == id && part.quantity == quantity;
    }

    @Override
    public int hashCode() {
      return Objects.hash(id, quantity);
    }
  }

  @Entity(name = "bestseller")
  @Cacheable
  @Cache(usage = CacheConcurrencyStrategy.READ_WRITE)
  static class Bestseller {
    @Id long id;
    int sold;

    @ElementCollection
    @Cache(usage = CacheConcurrencyStrategy.READ_WRITE)
    List<String> labels = new ArrayList<>();
  }

  @Entity(name = "bill")
  static class Bill {
    @Id long id;
    boolean paid;
  }

  @Entity(name = "shelf")
  static class Shelf {
    @Id long id;
    int sold;
    int seen;
    @ElementCollection List<String> labels = new ArrayList<>();

    @OneToMany(mappedBy = "shelf", cascade = CascadeType.ALL)
    @OrderBy("id")
    List<Book> books = new ArrayList<>();
  }

  @Entity(name = "book")
  static class Book {
    @Id long id;
    boolean paid;

    @ManyToOne(fetch = FetchType.LAZY)
    Shelf shelf;
  }

  @Entity(name = "clerk")
  static class Clerk {
    @Id long id;
    @ManyToOne Shelf shelf;
    @ElementCollection List<String> roles = new ArrayList<>();
  }

  @Entity(name = "invoice")
  static class Invoice {
    @Id long id;
    @Version int version;
    boolean paid;
    int sold;
  }

  @Entity(name = "ticket")
  static class Ticket {
    @Id long id;
    @Version int version;

    @OneToOne(cascade = CascadeType.ALL, orphanRemoval = true)
    Seat seat;
  }

  @Entity(name = "seat")
  static class Seat {
    @Id long id;
  }

  @Entity(name = "customer")
  static class Customer {
    @Id long id;
    @Version int version;
    int seen;
    @ElementCollection List<String> roles = new ArrayList<>();
  }

  @Entity(name = "purchase")
  static class Purchase {
    @Id long id;
    int sold;
    @ManyToOne Customer buyer;
  }

  /** An update compares all columns, instead of a version. */
  @Entity(name = "ledger")
  @DynamicUpdate
  @OptimisticLocking(type = OptimisticLockType.ALL)
  static class Ledger {
    @Id long id;
    boolean paid;
  }

  /** An update compares the columns that it writes, instead of a version. */
  @Entity(name = "journal")
  @DynamicUpdate
  @OptimisticLocking(type = OptimisticLockType.DIRTY)
  static class Journal {
    @Id long id;
    boolean paid;
    int seen;
  }

  @Entity(name = "product")
  @Inheritance(strategy = InheritanceType.JOINED)
  static class Product {
    @Id long id;
    @NaturalId String code;
    int sold;

    void sell() {
      sold++;
    }
  }

  @Entity(name = "download")
  static class Download extends Product {
    int licences;

    @Override
    void sell() {
      super.sell();
      licences++;
    }
  }

  /** Hibernate calls its accessors, and each call of a getter leaves a trace. */
  @Entity(name = "brochure")
  static class Brochure {
    int reads;

    private long id;
    private String title;
    private List<String> pages = new ArrayList<>();

    @Id
    long getId() {
      return id;
    }

    void setId(long id) {
      this.id = id;
    }

    String getTitle() {
      reads++;
      return title;
    }

    void setTitle(String title) {
      this.title = title;
    }

    @ElementCollection
    List<String> getPages() {
      reads++;
      return pages;
    }

    void setPages(List<String> pages) {
      this.pages = pages;
    }
  }

  @Embeddable
  record Place(int hall, int aisle) {}

  @Entity(name = "bin")
  static class Bin {
    @EmbeddedId Place place;
    @ManyToMany Set<Item> items = new HashSet<>();
  }

  @Entity(name = "crate")
  @FilterDef(name = "full")
  static class Crate {
    @Id long id;

    @OneToMany(cascade = CascadeType.ALL, orphanRemoval = true)
    @JoinColumn(name = "crate_id")
    @Filter(name = "full", condition = "filled")
    Set<Bottle> bottles = new HashSet<>();
  }

  @Entity(name = "bottle")
  static class Bottle {
    @Id long id;
    boolean filled;
  }

  @Entity(name = "member")
  static class Member {
    @Id long id;
    int seen;
    @ElementCollection Set<String> tags = new HashSet<>();
    @ElementCollection Map<String, Integer> points = new HashMap<>();
    @ManyToMany Set<Item> gifts = new HashSet<>();
  }
}
