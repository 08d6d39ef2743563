create table if not exists fence (token bigint not null);
insert into fence select 0 from (select 1 as one) seed where not exists (select 1 from fence);
