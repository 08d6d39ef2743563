-- One row for the latest events of each scheduled job. Jobs also run without this table.
CREATE TABLE IF NOT EXISTS election_job_history (
  -- The id of the job, compared as bytes.
  name VARCHAR(255) COLLATE "C" NOT NULL PRIMARY KEY,
  -- One line of JSON for each event, the oldest first.
  events VARCHAR(1000000),
  -- Changes with each write. Add 1 in each manual update.
  version BIGINT NOT NULL
);
