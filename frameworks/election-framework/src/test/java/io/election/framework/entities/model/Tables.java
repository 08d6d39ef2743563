package io.election.framework.entities.model;

import io.election.framework.entities.model.Model.Firm;
import io.election.framework.entities.model.Model.Money;
import io.election.framework.entities.model.Model.Party;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Resets and reads the rows with SQL, which is quicker than Hibernate and independent of it. */
final class Tables {

  /** Each comes after those that it refers to. The parties and the fillers stay. */
  private static final List<String> ALL =
      List.of(
          "Cart",
          "Cart_phones",
          "Cart_prices",
          "Cart_slots",
          "Cart_steps",
          "Cart_tags",
          "Cart_Party",
          "Line",
          "Piece",
          "Seat",
          "Ticket",
          "Voucher",
          "Letter",
          "Rate",
          "Rate_regions",
          "Receipt");

  private static final String CONTENTS =
      """
      select key, value from Cart t, jsonb_each_text(to_jsonb(t))
      union all select 'staff', staff::text from Firm
      union all select 'ticket', (uses, seat_id)::text from Ticket
      union all select 'text', encode(lo_get(text), 'escape') from Letter
      union all select 'note', note from Letter
      """
          + each(
              ALL.stream()
                  .filter(table -> !List.of("Cart", "Ticket", "Letter").contains(table))
                  .toList(),
              "union all select '%1$s', string_agg(t::text, '' order by t::text) from %1$s t "
                  ::formatted);

  private final Replica neutral;

  Tables(Replica neutral) {
    this.neutral = neutral;
    neutral.commit(
        false,
        session -> {
          session.persist(new Firm());
          LongStream.rangeClosed(1, 7).mapToObj(Party::new).forEach(session::persist);
          Model.create(session, new Money(0));
        });
    execute("insert into Filler select generate_series(1, 501)");
    execute(each(ALL, "create table first_%1$s as table %1$s;"::formatted));
    execute(
        """
        create procedure reset(filled boolean) language plpgsql as $$
        begin update Firm set staff = 0; %s if filled then %s end if; end $$
        """
            .formatted(
                each(ALL.reversed(), "delete from %s;"::formatted),
                each(ALL, "insert into %1$s table first_%1$s;"::formatted)));
  }

  /** Restores the rows that {@link Model#create} writes, or only deletes them. */
  void reset(boolean isFilled) {
    neutral.statements.clear();
    execute("call reset(" + isFilled + ")");
  }

  /** Returns the cart by columns, and all else by tables. It leaves out the ticket's version. */
  Map<String, String> contents() {
    Map<String, String> contents = new TreeMap<>();
    neutral.commit(
        false,
        session ->
            session.doWork(
                connection -> {
                  try (PreparedStatement query = connection.prepareStatement(CONTENTS);
                      ResultSet rows = query.executeQuery()) {
                    while (rows.next()) {
                      contents.put("stored " + rows.getString(1), rows.getString(2));
                    }
                  }
                }));
    return contents;
  }

  private void execute(String sql) {
    neutral.commit(
        false,
        session ->
            session.doWork(
                connection -> {
                  try (Statement statement = connection.createStatement()) {
                    statement.execute(sql);
                  }
                }));
  }

  private static String each(List<String> tables, UnaryOperator<String> sql) {
    return tables.stream().map(sql).collect(Collectors.joining());
  }
}
