package org.acme;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

@SpringBootTest
class BootShopTest {

  @Autowired BootShop shop;

  @Test
  void takesOrders() throws SQLException {
    for (int order = 0; order < 20; order++) {
      assertEquals(Edition.name(), shop.order());
    }
  }
}
