package org.acme;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.LockNames;
import io.election.spring.test.AutoConfigureFakeElection;
import io.election.spring.test.AutoConfigureFakeScheduler;
import io.election.test.FakeElections;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.jdbc.Sql;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.web.context.WebApplicationContext;

@SpringBootTest
@AutoConfigureFakeElection
@AutoConfigureFakeScheduler
@Sql(statements = {"delete from purchase", "delete from voucher"})
class OrderingTest {

  @Autowired FakeElections elections;
  @Autowired WebApplicationContext shop;

  @Test
  void orderNeedsTheLock() {
    MockMvcTester web = MockMvcTester.from(shop);

    elections.occupyLock("stock");
    assertThat(web.post().uri("/orders/acme")).hasStatus(503);

    elections.freeLock("stock");
    assertThat(web.post().uri("/orders/acme")).hasBodyTextEqualTo("9 left\n");
  }

  @Test
  void voucherNeedsOnlyTheKeyOfItsCustomer() {
    MockMvcTester web = MockMvcTester.from(shop);

    elections.occupyLock(LockNames.of("customer", "acme"));
    assertThat(web.post().uri("/vouchers/acme")).hasStatus(503);
    assertThat(web.post().uri("/vouchers/globex")).hasBodyTextEqualTo("2 vouchers left\n");

    elections.freeLock(LockNames.of("customer", "acme"));
    assertThat(web.post().uri("/vouchers/acme")).hasBodyTextEqualTo("2 vouchers left\n");
  }
}
