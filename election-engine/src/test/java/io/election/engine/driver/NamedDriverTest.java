package io.election.engine.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.named.Client;
import io.election.api.named.Hold;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedRequest.Attach;
import io.election.api.named.NamedRequest.KeepAlive;
import io.election.api.named.Operation;
import io.election.engine.named.NamedElections;
import io.election.engine.named.NamedInput;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class NamedDriverTest {

  private static final List<Operation> PAGE =
      List.of(new Operation.Reassert(new Hold("billing", 1, 5, "ticket")));

  private final NamedDriver driver =
      new NamedDriver(new NamedElections(ShownNode.NAMED), () -> 0, () -> {});

  /** Rule N30. */
  @Test
  void theAttachOfAHolderOvertakesAllOtherRequests() {
    NamedRequest page = new KeepAlive(new UUID(0, 1), 7, 1, PAGE, 0, 0);
    NamedRequest newcomer = attach(2, List.of(), 0);
    NamedRequest withPage = attach(3, PAGE, 100);
    NamedRequest first = attach(4, List.of(), 100);
    NamedRequest second = attach(5, List.of(), 1);

    assertThat(orderOf(page, newcomer, withPage, first, second))
        .containsExactly(first, second, page, newcomer, withPage);
    assertThat(orderOf(first)).containsExactly(first);
  }

  private static NamedRequest attach(int session, List<Operation> claims, int pendingNames) {
    return new Attach(new UUID(0, session), 1, 5_000, new Client("c", ""), 0, claims, pendingNames);
  }

  private List<NamedRequest> orderOf(NamedRequest... arriving) {
    for (NamedRequest request : arriving) {
      driver.ask("", request, answer -> {});
    }
    List<NamedRequest> taken = new ArrayList<>();
    while (driver.isDue(() -> 0)) {
      taken.add(((NamedInput.Asked) driver.next(0)).request());
    }
    return taken;
  }
}
