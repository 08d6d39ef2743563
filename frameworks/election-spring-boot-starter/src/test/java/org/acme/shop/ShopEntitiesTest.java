package org.acme.shop;

import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Timeout;

/**
 * Runs ordinary JPA programs around one lock, in one application. The first five groups follow the
 * rules of "The five rules for entities" in {@code docs/internals/architecture.md}.
 */
@Timeout(120)
class ShopEntitiesTest {
  private static Shop opened;

  @BeforeAll
  static void open() throws IOException {
    opened = new Shop();
  }

  @AfterAll
  static void close() {
    if (opened != null) {
      opened.close();
    }
  }

  @Nested
  class Reading extends ReadingCases {
    Reading() {
      super(opened);
    }
  }

  @Nested
  class Assignment extends AssignmentCases {
    Assignment() {
      super(opened);
    }
  }

  @Nested
  class Outdated extends OutdatedCases {
    Outdated() {
      super(opened);
    }
  }

  @Nested
  class View extends ViewCases {
    View() {
      super(opened);
    }
  }

  @Nested
  class Flush extends FlushCases {
    Flush() {
      super(opened);
    }
  }

  @Nested
  class OwnSql extends OwnSqlCases {
    OwnSql() {
      super(opened);
    }
  }

  @Nested
  class Loaded extends CollectionCases {
    Loaded() {
      super(opened);
    }
  }

  @Nested
  class Caching extends CacheCases {
    Caching() {
      super(opened);
    }
  }

  @Nested
  class Unlocked extends UnlockedCases {
    Unlocked() {
      super(opened);
    }
  }
}
