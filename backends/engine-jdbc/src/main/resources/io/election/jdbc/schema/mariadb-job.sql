-- One row for each scheduled job. All times are in UTC.
CREATE TABLE IF NOT EXISTS election_job (
  -- The id of the job, compared as bytes.
  name VARCHAR(255) NOT NULL PRIMARY KEY,
  schedule VARCHAR(255),
  -- The earliest firing that is still owed.
  next_due DATETIME(3),
  -- The latest claimed firing; null before the first.
  due DATETIME(3),
  previous_due DATETIME(3),
  attempt INTEGER,
  replica VARCHAR(255),
  token BIGINT,
  started DATETIME(3),
  -- Null unless that firing is running.
  run_id VARCHAR(255),
  -- The run is abandoned when the row has stayed the same for this long.
  run_ttl_millis BIGINT,
  -- Of the latest run that has ended: SUCCEEDED, FAILED or ABANDONED.
  outcome VARCHAR(255),
  duration_millis BIGINT,
  error VARCHAR(255),
  last_success DATETIME(3),
  paused BOOLEAN NOT NULL,
  run_requested BOOLEAN NOT NULL,
  -- Changes with each write. Add 1 in each manual update.
  version BIGINT NOT NULL
) ENGINE = InnoDB CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;
