-- One row for each election. Rows are never deleted: the token has to rise.
CREATE TABLE election_lease (
  name VARCHAR(255) NOT NULL PRIMARY KEY,
  -- Who leads; null if nobody does.
  holder VARCHAR(255),
  address VARCHAR(255),
  instance VARCHAR(255),
  -- The fencing token of the latest leadership.
  token BIGINT NOT NULL,
  -- For so long the others wait while beat stays the same.
  ttl_millis BIGINT NOT NULL,
  -- Rises with each write.
  beat BIGINT NOT NULL,
  -- Who is to lead; empty if it does not matter.
  wanted VARCHAR(255) NOT NULL
);
