create table if not exists fence as select 0 as token;
