CREATE TABLE public.election_job (
    name character varying(255) NOT NULL COLLATE pg_catalog."C",
    schedule character varying(255),
    next_due timestamp(3) with time zone,
    due timestamp(3) with time zone,
    previous_due timestamp(3) with time zone,
    attempt integer,
    replica character varying(255),
    token bigint,
    started timestamp(3) with time zone,
    run_id character varying(255),
    run_ttl_millis bigint,
    outcome character varying(255),
    duration_millis bigint,
    error character varying(255),
    last_success timestamp(3) with time zone,
    paused boolean NOT NULL,
    run_requested boolean NOT NULL,
    version bigint NOT NULL
);
CREATE TABLE public.election_job_history (
    name character varying(255) NOT NULL COLLATE pg_catalog."C",
    events character varying(1000000),
    version bigint NOT NULL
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
INSERT INTO public.election_job VALUES ('scheduler of tickets', 'no job: the latest leader that uses this store', NULL, '1970-01-01 00:00:00+00', NULL, 1, 'ada', 1, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, NULL, NULL, false, false, 2395734953309900541);
INSERT INTO public.election_job VALUES ('tickets/remind', 'fixed delay PT438000H', '2076-12-19 06:53:53.005+00', '2027-01-01 06:53:52.269+00', NULL, 1, 'ada', 1, '2027-01-01 06:53:52.813+00', NULL, NULL, 'FAILED', 139, 'java.lang.IllegalStateException: Zürich is down; a retry is owed', NULL, false, false, 4038379690484436356);
INSERT INTO public.election_job VALUES ('tickets/refund', 'fixed delay PT438000H', '2076-12-19 06:53:53.119+00', '2027-01-01 06:53:52.389+00', NULL, 1, 'ada', 1, '2027-01-01 06:53:53.063+00', NULL, NULL, 'FAILED', 1, 'java.lang.IllegalStateException: Zürich is down; no retry is owed', NULL, false, false, 2092175501146419581);
INSERT INTO public.election_job_history VALUES ('tickets/remind', '{"kind":"FAILED","time":1798786432813,"due":1798786432269,"replica":"ada","ms":152,"detail":"java.lang.IllegalStateException: Z\u00fcrich is down; at Stories.lambda$jobs$12(Stories.java:163)"}', 270056968634951128);
INSERT INTO public.election_job_history VALUES ('tickets/refund', '{"kind":"FAILED","time":1798786433063,"due":1798786432389,"replica":"ada","ms":1,"detail":"java.lang.IllegalStateException: Z\u00fcrich is down; at Stories.lambda$jobs$12(Stories.java:163)"}', 1143541604194694545);
INSERT INTO public.election_lease VALUES ('tickets', NULL, NULL, NULL, 1, 0, 2, '(keeps job records)');
ALTER TABLE ONLY public.election_job_history
    ADD CONSTRAINT election_job_history_pkey PRIMARY KEY (name);
ALTER TABLE ONLY public.election_job
    ADD CONSTRAINT election_job_pkey PRIMARY KEY (name);
ALTER TABLE ONLY public.election_lease
    ADD CONSTRAINT election_lease_pkey PRIMARY KEY (name);
