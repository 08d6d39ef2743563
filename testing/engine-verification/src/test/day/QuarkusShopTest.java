package org.acme;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

@QuarkusTest
class QuarkusShopTest {

  @Inject QuarkusShop shop;

  @Test
  void takesOrders() throws SQLException {
    for (int order = 0; order < 20; order++) {
      assertEquals(Edition.name(), shop.order());
    }
  }
}
