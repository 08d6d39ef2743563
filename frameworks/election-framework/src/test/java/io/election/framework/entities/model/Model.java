package io.election.framework.entities.model;

import jakarta.persistence.AttributeConverter;
import jakarta.persistence.AttributeOverride;
import jakarta.persistence.Basic;
import jakarta.persistence.CascadeType;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import jakarta.persistence.Lob;
import jakarta.persistence.ManyToMany;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OneToOne;
import jakarta.persistence.OrderBy;
import jakarta.persistence.OrderColumn;
import jakarta.persistence.Version;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.annotations.BatchSize;
import org.hibernate.annotations.Cache;
import org.hibernate.annotations.CacheConcurrencyStrategy;
import org.hibernate.annotations.Filter;
import org.hibernate.annotations.FilterDef;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.annotations.ParamDef;
import org.hibernate.annotations.TenantId;
import org.hibernate.type.SqlTypes;
import org.hibernate.type.format.AbstractJsonFormatMapper;

/** One of each kind of mapping. Each entity uses only its own fields, as enhancement requires. */
final class Model {
  static final List<Class<?>> CLASSES =
      List.of(
          Cart.class,
          Line.class,
          Piece.class,
          Party.class,
          Firm.class,
          Ticket.class,
          Seat.class,
          Voucher.class,
          Letter.class,
          Rate.class,
          Receipt.class,
          Draft.class,
          Filler.class);

  /** The id of each {@link Subject}. */
  static final long ID = 0;

  private Model() {}

  /** Inserts each subject but the firm, which stays. */
  static void create(EntityManager entities, Money zero) {
    Cart cart = new Cart(entities.find(Firm.class, ID), zero);
    List.of(cart, new Ticket(new Seat()), new Voucher(), new Letter(), new Rate())
        .forEach(entities::persist);
  }

  /** An entity that a program looks up, or passes to a body. */
  interface Subject {
    /** Makes a change that depends on the old value. */
    void change(Change change, int by, EntityManager entities);

    /** Shows, and so loads, what a change concerns. */
    Object show(Change change);
  }

  /** A mutable object inside the cart, which a caller may keep. */
  interface Part {
    void edit(int by);
  }

  @Entity(name = "Cart")
  @FilterDef(name = "shown", parameters = @ParamDef(name = "most", type = Integer.class))
  public static class Cart implements Subject {
    @Id long id;
    @TenantId String tenant;
    int total;
    int seen;

    @Basic(fetch = FetchType.LAZY)
    String remark = "";

    @JdbcTypeCode(SqlTypes.JSON)
    Document document = new Document("");

    @Embedded Money price;

    @Embedded
    @AttributeOverride(name = "cents", column = @Column(name = "deposit"))
    Money deposit;

    @Embedded Address address = new Address();
    @Embedded Size size = new Size(0, 0);

    @ManyToOne(fetch = FetchType.LAZY)
    Party buyer;

    @OneToMany(mappedBy = "cart", cascade = CascadeType.ALL, orphanRemoval = true)
    @OrderBy("id")
    @Filter(name = "shown", condition = "amount <= :most")
    List<Line> lines = new ArrayList<>();

    @OneToMany(mappedBy = "cart", cascade = CascadeType.ALL, orphanRemoval = true)
    Set<Piece> pieces = new HashSet<>();

    @ElementCollection @OrderColumn
    List<Slot> slots = new ArrayList<>(List.of(new Slot(), new Slot()));

    @ElementCollection @OrderColumn List<String> steps = new ArrayList<>(List.of("a", "b"));

    @ElementCollection
    @BatchSize(size = 4)
    Map<String, Integer> prices = new HashMap<>(Map.of("a", 1));

    @ElementCollection(fetch = FetchType.EAGER)
    Set<String> tags = new HashSet<>(Set.of("a"));

    @ManyToMany Set<Party> watchers = new HashSet<>();

    Cart() {}

    Cart(Party buyer, Money zero) {
      this.buyer = buyer;
      price = zero;
      deposit = zero;
      for (int line = 0; line < 3; line++) {
        lines.add(new Line(line, this, line == 2 ? 500 : line));
      }
      pieces.addAll(List.of(new Piece(0, this), new Piece(1, this)));
    }

    Money price() {
      return price;
    }

    /** The rival's numbers are even, so it edits another slot than the others. */
    Part part(Change change, int by) {
      return switch (change) {
        case STREET -> address;
        case JSON -> document;
        case SLOT -> slots.get(by % 2);
        default -> throw new IllegalArgumentException(change + " has no part");
      };
    }

    @Override
    public void change(Change change, int by, EntityManager entities) {
      switch (change) {
        case TOTAL -> total += by;
        case SEEN -> seen += by;
        case LAZY -> remark += by;
        case STREET, JSON, SLOT -> part(change, by).edit(by);
        case ZIP -> address.addToZip(by);
        case RECORD -> size = new Size(size.width() + by, size.height());
        case PRICE -> price = new Money(price.cents() + by);
        case DEPOSIT -> deposit = price;
        case PHONES -> address.phones().add("p" + by);
        case BUYER -> buyer = entities.getReference(Party.class, (long) by);
        case NEW_LINE -> lines.add(new Line(2L + by, this, by));
        case NO_LINE -> lines.stream().findFirst().ifPresent(lines::remove);
        case AMOUNT -> lines.stream().findFirst().ifPresent(line -> line.add(by));
        case NO_PIECE -> firstPiece().ifPresent(pieces::remove);
        case QUANTITY -> firstPiece().ifPresent(piece -> piece.add(by));
        case ORDER -> Collections.reverse(steps);
        case STEP -> steps.add("s" + by);
        case KEY -> prices.put("k" + by, prices.remove(Collections.max(prices.keySet())));
        case TAG -> tags.add("t" + by);
        case NEW_TAGS ->
            tags =
                Stream.concat(tags.stream(), Stream.of("n" + by))
                    .collect(Collectors.toCollection(HashSet::new));
        case WATCHER -> watchers.add(entities.getReference(Party.class, (long) by));
        default -> throw new IllegalArgumentException(change + " concerns no cart");
      }
    }

    private Optional<Piece> firstPiece() {
      return pieces.stream().min(Comparator.comparing(Piece::show));
    }

    @Override
    public Object show(Change change) {
      return switch (change) {
        case TOTAL -> total;
        case SEEN -> seen;
        case LAZY -> remark;
        case STREET, ZIP -> address.show();
        case JSON -> document.text;
        case SLOT -> slots.stream().map(Slot::used).toList();
        case RECORD -> size;
        case PRICE -> price.cents();
        case DEPOSIT -> deposit.cents();
        case PHONES -> new TreeSet<>(address.phones());
        case BUYER -> buyer.name();
        case NEW_LINE, NO_LINE, AMOUNT -> lines.stream().map(Line::show).sorted().toList();
        case NO_PIECE, QUANTITY -> pieces.stream().map(Piece::show).sorted().toList();
        case ORDER, STEP -> steps;
        case KEY -> new TreeMap<>(prices);
        case TAG, NEW_TAGS -> new TreeSet<>(tags);
        case WATCHER -> watchers.stream().map(Party::name).sorted().toList();
        default -> throw new IllegalArgumentException(change + " concerns no cart");
      };
    }
  }

  @Entity(name = "Line")
  public static class Line {
    @Id long id;
    int amount;

    @ManyToOne(fetch = FetchType.LAZY)
    Cart cart;

    Line() {}

    Line(long id, Cart cart, int amount) {
      this.id = id;
      this.cart = cart;
      this.amount = amount;
    }

    void add(int more) {
      amount += more;
    }

    String show() {
      return id + ":" + amount;
    }
  }

  /** Its hash follows its values, as that of a data class does. */
  @Entity(name = "Piece")
  public static class Piece {
    @Id long id;
    int quantity;

    @ManyToOne(fetch = FetchType.LAZY)
    Cart cart;

    Piece() {}

    Piece(long id, Cart cart) {
      this.id = id;
      this.cart = cart;
    }

    void add(int more) {
      quantity += more;
    }

    String show() {
      return id + ":" + quantity;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Piece piece && show().equals(piece.show());
    }

    @Override
    public int hashCode() {
      return show().hashCode();
    }
  }

  @Entity(name = "Party")
  @Inheritance(strategy = InheritanceType.JOINED)
  public static class Party {
    @Id long id;

    Party() {}

    Party(long id) {
      this.id = id;
    }

    String name() {
      return "party " + id;
    }
  }

  @Entity(name = "Firm")
  public static class Firm extends Party implements Subject {
    int staff;

    @Override
    public void change(Change change, int by, EntityManager entities) {
      staff += by;
    }

    @Override
    public Object show(Change change) {
      return staff;
    }

    @Override
    String name() {
      return "firm of " + staff;
    }
  }

  @Entity(name = "Ticket")
  public static class Ticket implements Subject {
    @Id long id;
    @Version int version;
    int uses;

    @OneToOne(cascade = CascadeType.ALL, orphanRemoval = true)
    Seat seat;

    Ticket() {}

    Ticket(Seat seat) {
      this.seat = seat;
    }

    @Override
    public void change(Change change, int by, EntityManager entities) {
      if (change == Change.VERSIONED) {
        uses += by;
      } else {
        seat = null;
      }
    }

    @Override
    public Object show(Change change) {
      return uses + (seat == null ? " standing" : " seated");
    }
  }

  @Entity(name = "Seat")
  public static class Seat {
    @Id long id;
  }

  /** Its row comes and goes. */
  @Entity(name = "Voucher")
  public static class Voucher implements Subject {
    @Id long id;
    int amount = 10;

    @Override
    public void change(Change change, int by, EntityManager entities) {
      if (change == Change.REDEEM) {
        entities.persist(new Receipt(by, new Money(amount)));
        entities.remove(this);
      } else {
        amount += by;
      }
    }

    @Override
    public Object show(Change change) {
      return amount;
    }
  }

  /** Hibernate takes it for changed at each flush, because its note lacks equals. */
  @Entity(name = "Letter")
  public static class Letter implements Subject {
    @Id long id;
    @Lob String text = "dear";

    @Convert(converter = NoteConverter.class)
    Note note = new Note("");

    @Override
    public void change(Change change, int by, EntityManager entities) {
      if (change == Change.LOB) {
        text += by;
      } else {
        note = new Note(note.text + by);
      }
    }

    @Override
    public Object show(Change change) {
      return change == Change.LOB ? text : note.text;
    }
  }

  @Entity(name = "Rate")
  @Cache(usage = CacheConcurrencyStrategy.READ_WRITE)
  public static class Rate implements Subject {
    @Id long id;
    int percent;

    @ElementCollection
    @Cache(usage = CacheConcurrencyStrategy.READ_WRITE)
    Set<String> regions = new HashSet<>(Set.of("a"));

    @Override
    public void change(Change change, int by, EntityManager entities) {
      if (change == Change.CACHED) {
        percent += by;
      } else {
        regions.add("r" + by);
      }
    }

    @Override
    public Object show(Change change) {
      return change == Change.CACHED ? percent : new TreeSet<>(regions);
    }
  }

  @Entity(name = "Receipt")
  public static class Receipt {
    @Id long id;
    @Embedded Money paid;

    Receipt() {}

    Receipt(long id, Money paid) {
      this.id = id;
      this.paid = paid;
    }

    String show() {
      return id + ":" + paid.cents();
    }
  }

  /** Only a stateless session uses it. */
  @Entity(name = "Draft")
  public static class Draft {
    @Id long id;
    @ElementCollection List<String> words = new ArrayList<>(List.of("a"));

    List<String> words() {
      return words;
    }
  }

  /** Makes a session large. */
  @Entity(name = "Filler")
  public static class Filler {
    @Id long id;
  }

  @Embeddable
  public static class Address implements Part {
    String street = "";
    int zip;
    @ElementCollection Set<String> phones = new HashSet<>();

    @Override
    public void edit(int by) {
      street += by;
    }

    void addToZip(int more) {
      zip += more;
    }

    Set<String> phones() {
      return phones;
    }

    String show() {
      return street + "/" + zip;
    }
  }

  @Embeddable
  public record Size(int width, int height) {}

  /** Programs never change it, so they share it. */
  @Embeddable
  public static class Money {
    int cents;

    Money() {}

    Money(int cents) {
      this.cents = cents;
    }

    int cents() {
      return cents;
    }
  }

  @Embeddable
  public static class Slot implements Part {
    int used;

    @Override
    public void edit(int by) {
      used += by;
    }

    int used() {
      return used;
    }
  }

  /** It is stored as JSON. */
  public static final class Document implements Part {
    String text;

    Document(String text) {
      this.text = text;
    }

    @Override
    public void edit(int by) {
      text += by;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Document document && text.equals(document.text);
    }

    @Override
    public int hashCode() {
      return text.hashCode();
    }
  }

  /** Writes a document as one JSON string, whose digits need no escapes. */
  public static class DocumentMapper extends AbstractJsonFormatMapper {
    @Override
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // It maps only one class.
    protected <T> T fromString(CharSequence json, Type type) {
      return (T) new Document(json.toString().replace("\"", ""));
    }

    @Override
    protected <T> String toString(T value, Type type) {
      return '"' + ((Document) value).text + '"';
    }
  }

  /** It lacks equals. */
  public static final class Note {
    final String text;

    Note(String text) {
      this.text = text;
    }
  }

  public static class NoteConverter implements AttributeConverter<Note, String> {
    @Override
    public String convertToDatabaseColumn(Note note) {
      return note == null ? null : note.text;
    }

    @Override
    public Note convertToEntityAttribute(String text) {
      return text == null ? null : new Note(text);
    }
  }
}
