create table if not exists invoices (id int primary key, issued bigint not null, token bigint not null)
  as select 1, 0, 0;
