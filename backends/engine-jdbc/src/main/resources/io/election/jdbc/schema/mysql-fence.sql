-- One row for each fenced job or election, in the database that its transactions write to.
CREATE TABLE IF NOT EXISTS election_fence (
  name VARCHAR(255) NOT NULL PRIMARY KEY,
  -- The highest token under which work has begun. No other token can commit.
  token BIGINT NOT NULL
) ENGINE = InnoDB CHARACTER SET utf8mb4 COLLATE utf8mb4_0900_bin;
