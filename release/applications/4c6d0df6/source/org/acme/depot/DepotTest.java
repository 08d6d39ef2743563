package org.acme.depot;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;

/** The application's own test, on the database in the system property {@code depot.database}. */
@SpringBootTest(
    classes = Depot.class,
    properties = {"election.campaign=on-demand", "election.fence.separate-rows=true"})
@DirtiesContext
public class DepotTest {

  @Autowired Stock stock;

  @Test
  public void threeSalesCommit() {
    int before = stock.sales().size();

    for (int sale = 0; sale < 3; sale++) {
      stock.sell(() -> {});
    }

    assertThat(stock.sales()).hasSize(before + 3);
  }
}
