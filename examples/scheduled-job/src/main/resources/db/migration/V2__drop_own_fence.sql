-- @Fenced has its own table. A replica that still uses this one can no longer write.
drop table if exists fence;
