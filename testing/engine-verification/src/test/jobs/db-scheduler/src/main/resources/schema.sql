CREATE TABLE scheduled_tasks (
  task_name text, task_instance text, task_data bytea, execution_time timestamptz, version bigint,
  picked boolean, picked_by text, last_heartbeat timestamptz,
  last_success timestamptz, last_failure timestamptz, consecutive_failures int,
  PRIMARY KEY (task_name, task_instance)
);
-- The third index of its own schema serves only priorities, which are off.
CREATE INDEX execution_time_idx ON scheduled_tasks (execution_time);
CREATE INDEX last_heartbeat_idx ON scheduled_tasks (last_heartbeat);
