-- One row for the latest events of each scheduled job. Jobs also run without this table.
CREATE TABLE IF NOT EXISTS election_job_history (
  -- The id of the job, compared as bytes.
  name VARCHAR(255) NOT NULL PRIMARY KEY,
  -- One line of JSON for each event, the oldest first.
  events MEDIUMTEXT,
  -- Changes with each write. Add 1 in each manual update.
  version BIGINT NOT NULL
) ENGINE = InnoDB CHARACTER SET utf8mb4 COLLATE utf8mb4_0900_bin;
