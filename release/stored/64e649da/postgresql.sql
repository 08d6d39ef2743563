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
INSERT INTO public.election_job VALUES ('scheduler of bank', 'no job: the latest leader that uses this store', NULL, '1970-01-01 00:00:00+00', NULL, 1, 'ada', 1, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, NULL, NULL, false, false, 4394627855710277141);
INSERT INTO public.election_job VALUES ('bank/cleanup', 'forgotten: fixed delay PT438000H', NULL, '2026-12-31 06:52:08.817+00', NULL, 1, 'ada', 1, '2026-12-31 06:52:08.899+00', NULL, NULL, 'SUCCEEDED', 6, '', '2026-12-31 06:52:08.945+00', false, false, 87333762248887464);
INSERT INTO public.election_job VALUES ('scheduler of the name vault', 'no job: the latest leader that uses this store', NULL, '1970-01-01 00:00:00+00', NULL, 1, 'bob', 1, '1970-01-01 00:00:00+00', NULL, NULL, NULL, NULL, NULL, NULL, false, false, 2596030261080931152);
INSERT INTO public.election_job VALUES ('bank/export', 'fixed delay PT438000H', NULL, '2026-12-31 06:52:08.692+00', NULL, 1, 'ada', 1, '2026-12-31 06:52:08.742+00', NULL, NULL, 'SUCCEEDED', 1, '', '2026-12-31 06:52:08.771+00', true, false, 1377356656010729063);
INSERT INTO public.election_job VALUES ('vault/export', 'fixed delay PT438000H', NULL, '2026-12-31 06:52:08.692+00', NULL, 1, 'ada', 1, '2026-12-31 06:52:08.742+00', NULL, NULL, 'SUCCEEDED', 1, '', '2026-12-31 06:52:08.771+00', true, false, 2893206551358293928);
INSERT INTO public.election_job VALUES ('bank/mail', 'fixed delay PT438000H', '2076-12-18 06:52:12.599+00', '2026-12-31 06:52:09.987+00', NULL, 2, 'bob', 2, '2026-12-31 06:52:12.558+00', NULL, NULL, 'FAILED', 1, 'java.lang.IllegalStateException: no mail; root cause: java.io.IOException: Zürich is down', NULL, false, false, 860663690440125325);
INSERT INTO public.election_job VALUES ('bank/archive', 'fixed delay PT438000H', '2076-12-18 06:52:15.21+00', '2026-12-31 06:52:15.124+00', '2026-12-31 06:52:08.161+00', 1, 'bob for the election vault', 1, '2026-12-31 06:52:15.124+00', NULL, NULL, 'SUCCEEDED', 4, '', '2026-12-31 06:52:15.21+00', false, false, 2148815703781935383);
INSERT INTO public.election_job VALUES ('vault/archive', 'fixed delay PT438000H', '2076-12-18 06:52:15.21+00', '2026-12-31 06:52:15.124+00', '2026-12-31 06:52:08.161+00', 1, 'bob', 1, '2026-12-31 06:52:15.124+00', NULL, NULL, 'SUCCEEDED', 4, '', '2026-12-31 06:52:15.21+00', false, false, 2852530856961003914);
INSERT INTO public.election_job_history VALUES ('bank/archive', '{"kind":"SUCCEEDED","time":1798699928509,"due":1798699928161,"replica":"ada","ms":74}', 2739457485798277906);
INSERT INTO public.election_job_history VALUES ('bank/export', '{"kind":"SUCCEEDED","time":1798699928742,"due":1798699928692,"replica":"ada","ms":1}
{"kind":"PAUSED","time":1798699929003,"replica":"ada","attempt":0,"login":"grace"}', 185301559902746734);
INSERT INTO public.election_job_history VALUES ('bank/cleanup', '{"kind":"SUCCEEDED","time":1798699928899,"due":1798699928817,"replica":"ada","ms":6}
{"kind":"FORGOTTEN","time":1798699930024,"replica":"bob","attempt":0,"login":"grace"}', 4140786082678705114);
INSERT INTO public.election_job_history VALUES ('bank/mail', '{"kind":"FAILED","time":1798699930522,"due":1798699929987,"replica":"bob","ms":34,"detail":"java.lang.IllegalStateException: no mail; root cause: java.io.IOException: Z\u00fcrich is down; at Mailer.connect(Mailer.java:35), Mailer.send(Mailer.java:30)"}
{"kind":"FAILED","time":1798699932558,"due":1798699929987,"replica":"bob","attempt":2,"ms":2,"detail":"java.lang.IllegalStateException: no mail; root cause: java.io.IOException: Z\u00fcrich is down; at Mailer.connect(Mailer.java:35), Mailer.send(Mailer.java:30)"}', 3883011014453819868);
INSERT INTO public.election_job_history VALUES ('vault/archive', '{"kind":"RUN_REQUESTED","time":1798699930440,"replica":"bob","attempt":0,"login":"grace"}
{"kind":"SUCCEEDED","time":1798699935124,"due":1798699935124,"replica":"bob","ms":4}', 3222017304369451402);
INSERT INTO public.election_lease VALUES ('bank', NULL, NULL, NULL, 2, 0, 6, '(keeps job records)');
INSERT INTO public.election_lease VALUES ('accounts', NULL, NULL, NULL, 2, 10000, 6, '');
INSERT INTO public.election_lease VALUES ('vault', NULL, NULL, NULL, 1, 0, 4, '(keeps job records)');
ALTER TABLE ONLY public.election_job_history
    ADD CONSTRAINT election_job_history_pkey PRIMARY KEY (name);
ALTER TABLE ONLY public.election_job
    ADD CONSTRAINT election_job_pkey PRIMARY KEY (name);
ALTER TABLE ONLY public.election_lease
    ADD CONSTRAINT election_lease_pkey PRIMARY KEY (name);
