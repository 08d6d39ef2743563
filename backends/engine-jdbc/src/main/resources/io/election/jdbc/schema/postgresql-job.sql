-- One row for each scheduled job.
CREATE TABLE IF NOT EXISTS election_job (
  -- The id of the job, compared as bytes.
  name VARCHAR(255) COLLATE "C" NOT NULL PRIMARY KEY,
  schedule VARCHAR(255),
  -- The earliest firing that is still owed.
  next_due TIMESTAMP(3) WITH TIME ZONE,
  -- The latest claimed firing; null before the first.
  due TIMESTAMP(3) WITH TIME ZONE,
  previous_due TIMESTAMP(3) WITH TIME ZONE,
  attempt INTEGER,
  replica VARCHAR(255),
  token BIGINT,
  started TIMESTAMP(3) WITH TIME ZONE,
  -- Null unless that firing is running.
  run_id VARCHAR(255),
  -- The run is abandoned when the row has stayed the same for this long.
  run_ttl_millis BIGINT,
  -- Of the latest run that has ended: SUCCEEDED, FAILED or ABANDONED.
  outcome VARCHAR(255),
  duration_millis BIGINT,
  error VARCHAR(255),
  last_success TIMESTAMP(3) WITH TIME ZONE,
  paused BOOLEAN NOT NULL,
  run_requested BOOLEAN NOT NULL,
  -- Changes with each write. Add 1 in each manual update.
  version BIGINT NOT NULL
);
