create table if not exists invoice (id bigint generated always as identity primary key, token bigint not null);
