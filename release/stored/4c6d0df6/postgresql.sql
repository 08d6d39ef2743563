CREATE TABLE public.election_fence (
    name character varying(255) NOT NULL COLLATE pg_catalog."C",
    token bigint NOT NULL
);
CREATE TABLE public.election_lease (
    name character varying(255) NOT NULL COLLATE pg_catalog."C",
    holder character varying(255),
    address character varying(255),
    instance character varying(255),
    token bigint NOT NULL,
    ttl_millis bigint NOT NULL,
    beat bigint NOT NULL,
    wanted character varying(255) NOT NULL
);
INSERT INTO public.election_fence VALUES ('stock', 2);
INSERT INTO public.election_fence VALUES ('stock (test)', 3);
INSERT INTO public.election_lease VALUES ('stock', NULL, NULL, NULL, 2, 0, 4, '(keeps job records)');
ALTER TABLE ONLY public.election_fence
    ADD CONSTRAINT election_fence_pkey PRIMARY KEY (name);
ALTER TABLE ONLY public.election_lease
    ADD CONSTRAINT election_lease_pkey PRIMARY KEY (name);
