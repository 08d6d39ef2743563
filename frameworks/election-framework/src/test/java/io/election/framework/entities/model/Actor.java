package io.election.framework.entities.model;

import io.election.framework.entities.model.Model.Cart;
import io.election.framework.entities.model.Model.Part;
import io.election.framework.entities.model.Model.Subject;
import io.election.framework.entities.model.Model.Voucher;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.hibernate.Session;

/** A caller, a rival or a body. It gets each entity when it first needs it. */
final class Actor {
  private static final Set<Way> FOR_ANY_ENTITY = Set.of(Way.PROXY, Way.QUERY, Way.CACHED_QUERY);

  final Map<Class<?>, Subject> entities = new HashMap<>();
  final Map<Change, Part> parts = new EnumMap<>(Change.class);

  private final Session session;
  private final Way way;

  Actor(Session session, Way way) {
    this.session = session;
    this.way = way;
  }

  Cart cart() {
    return (Cart) get(Cart.class);
  }

  /** Returns null for a missing voucher. */
  Subject get(Class<? extends Subject> type) {
    return entities.computeIfAbsent(type, _ -> lookUp(type));
  }

  private Subject lookUp(Class<? extends Subject> type) {
    String from = "from " + type.getSimpleName() + " e ";
    return switch (type.equals(Cart.class) || FOR_ANY_ENTITY.contains(way) ? way : Way.ID) {
      // A reference does not tell whether its row exists.
      case PROXY ->
          type.equals(Voucher.class)
              ? session.find(type, Model.ID)
              : session.getReference(type, Model.ID);
      case QUERY, CACHED_QUERY ->
          session.createQuery(from, type).setCacheable(way == Way.CACHED_QUERY).uniqueResult();

      case FETCH_JOIN -> session.createQuery(from + "left join fetch e.lines", type).uniqueResult();
      case PARTIAL_FETCH ->
          session
              .createQuery(from + "join fetch e.lines l where l.amount = 1", type)
              .uniqueResult();
      case ID, CREATED, NONE, ARGUMENT, COMMAND, UNSEEN -> session.find(type, Model.ID);
    };
  }

  String show(Change change) {
    Subject subject = get(change.subject());
    return subject == null ? "missing" : String.valueOf(subject.show(change));
  }

  void change(Change change, int by) {
    if (parts.containsKey(change)) {
      parts.get(change).edit(by);
      return;
    }
    Subject subject = get(change.subject());
    if (subject != null) {
      subject.change(change, by, session);
    } else if (change == Change.TOP_UP) {
      entities.put(Voucher.class, new Voucher());
      session.persist(entities.get(Voucher.class));
    }
    if (change == Change.REDEEM) {
      entities.remove(Voucher.class);
    }
  }
}
