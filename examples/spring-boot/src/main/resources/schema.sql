create table if not exists invoice (id bigint generated always as identity primary key, due timestamp not null, token bigint not null);
create table if not exists purchase (id bigint generated always as identity primary key, tenant varchar(255) not null);
create table if not exists voucher (id bigint generated always as identity primary key, tenant varchar(255) not null);
