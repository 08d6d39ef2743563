CREATE TABLE scheduled_tasks (
  task_name text, task_instance text, task_data bytea, execution_time timestamptz, version bigint,
  picked boolean, picked_by text, last_heartbeat timestamptz,
  last_success timestamptz, last_failure timestamptz, consecutive_failures int,
  PRIMARY KEY (task_name, task_instance)
);
