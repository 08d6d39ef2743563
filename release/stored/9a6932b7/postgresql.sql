CREATE TABLE public.election_fence (
    name character varying(255) NOT NULL COLLATE pg_catalog."C",
    token bigint NOT NULL
);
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
INSERT INTO public.election_fence VALUES ('job:billing/org.acme.billing.Ledger#bill', 101);
INSERT INTO public.election_fence VALUES ('billing', 101);
INSERT INTO public.election_job VALUES ('billing/org.acme.billing.Jobs#archive', 'fixed delay PT175200H', '2046-12-25 01:41:48.54+00', '2026-12-30 01:41:48.54+00', NULL, 1, 'ada', 101, '2026-12-30 01:41:48.803+00', '69989fe0-d520-48c3-9b56-be737b5853a0', 10647, NULL, NULL, NULL, NULL, false, false, 829026831855187901);
INSERT INTO public.election_job VALUES ('billing/org.acme.billing.Jobs#twice/2', 'cron 2/4 * * * * * UTC', '2026-12-30 01:42:02+00', '2026-12-30 01:41:58+00', '2026-12-30 01:41:54+00', 1, 'ada', 101, '2026-12-30 01:41:58.005+00', NULL, NULL, 'SUCCEEDED', 1, '', '2026-12-30 01:41:58.01+00', false, false, 2729882550887153702);
INSERT INTO public.election_job VALUES ('billing/org.acme.billing.Jobs#registered', 'fixed delay PT2S', '2026-12-30 01:42:02.857+00', '2026-12-30 01:42:00.849+00', '2026-12-30 01:41:58.841+00', 1, 'ada', 101, '2026-12-30 01:42:00.849+00', NULL, NULL, 'SUCCEEDED', 1, '', '2026-12-30 01:42:00.857+00', false, false, 1167035696567621475);
INSERT INTO public.election_job VALUES ('billing/org.acme.billing.Jobs#frequent', 'fixed delay PT0.4S', '2026-12-30 01:41:59.851+00', '2026-12-30 01:41:59.451+00', '2026-12-30 01:41:59.049+00', 1, 'ada', 101, '2026-12-30 01:41:59.451+00', 'df92ae8e-a61a-4248-98f5-7e7cf4efe877', 5000, 'SUCCEEDED', 1, '', '2026-12-30 01:41:59.453+00', false, false, 2764267398072840407);
INSERT INTO public.election_job VALUES ('billing/org.acme.billing.Jobs#rare', 'fixed rate PT175200H', '2046-12-25 01:41:48.539+00', '2026-12-30 01:41:48.539+00', NULL, 1, 'ada', 101, '2026-12-30 01:41:48.712+00', NULL, NULL, 'SUCCEEDED', 50, '', '2026-12-30 01:41:48.769+00', false, false, 3586260277761071136);
INSERT INTO public.election_job VALUES ('billing/org.acme.billing.Ledger#bill', 'fixed delay PT2S', '2026-12-30 01:42:03.004+00', '2026-12-30 01:42:00.967+00', '2026-12-30 01:41:58.941+00', 1, 'ada', 101, '2026-12-30 01:42:00.981+00', NULL, NULL, 'SUCCEEDED', 10, '', '2026-12-30 01:42:01.004+00', false, false, 4504753675651178348);
INSERT INTO public.election_job VALUES ('billing/org.acme.billing.Jobs#twice', 'cron 0/4 * * * * * UTC', '2026-12-30 01:42:04+00', '2026-12-30 01:42:00+00', '2026-12-30 01:41:56+00', 1, 'ada', 101, '2026-12-30 01:42:00+00', NULL, NULL, 'SUCCEEDED', 2, '', '2026-12-30 01:42:00.01+00', false, false, 1551064427932761145);
INSERT INTO public.election_job VALUES ('billing/org.acme.billing.Jobs#cron', 'cron */2 * * * * * UTC', '2026-12-30 01:42:02+00', '2026-12-30 01:42:00+00', '2026-12-30 01:41:58+00', 1, 'ada', 101, '2026-12-30 01:42:00.009+00', NULL, NULL, 'SUCCEEDED', 5, '', '2026-12-30 01:42:00.022+00', false, false, 921909512667381850);
INSERT INTO public.election_job VALUES ('billing/org.acme.billing.Jobs#async', 'cron */2 * * * * * UTC', '2026-12-30 01:42:02+00', '2026-12-30 01:42:00+00', '2026-12-30 01:41:58+00', 1, 'ada', 101, '2026-12-30 01:42:00.027+00', NULL, NULL, 'SUCCEEDED', 4, '', '2026-12-30 01:42:00.036+00', false, false, 1851409138071663850);
INSERT INTO public.election_job VALUES ('billing/opening', 'runOnce', NULL, '2026-01-01 00:00:00+00', NULL, 1, 'ada', 1798594909136, '2026-12-30 01:41:49.136+00', NULL, NULL, 'SUCCEEDED', 2, '', '2026-12-30 01:41:49.143+00', false, false, 2423545283035803070);
INSERT INTO public.election_job VALUES ('billing/org.acme.billing.Jobs#once', 'once after a start', NULL, '2026-12-30 01:41:50.553+00', NULL, 1, 'ada', 101, '2026-12-30 01:41:50.553+00', NULL, NULL, 'SUCCEEDED', 4, '', '2026-12-30 01:41:50.564+00', false, false, 2417512707777703480);
INSERT INTO public.election_job VALUES ('export/mail', 'cron */2 * * * * * UTC', NULL, '2026-12-30 01:41:54+00', '2026-12-30 01:41:52+00', 1, 'ada', 101, '2026-12-30 01:41:54.025+00', NULL, NULL, 'FAILED', 4, 'java.lang.IllegalStateException: the mail server in Zürich is down', NULL, true, false, 3998553623198912784);
INSERT INTO public.election_job VALUES ('billing/org.acme.billing.Region#sum/south', 'fixed rate PT2S', '2026-12-30 01:42:02.539+00', '2026-12-30 01:42:00.539+00', '2026-12-30 01:41:58.539+00', 1, 'ada', 101, '2026-12-30 01:42:00.541+00', NULL, NULL, 'SUCCEEDED', 1, '', '2026-12-30 01:42:00.548+00', false, false, 2287342563226532551);
INSERT INTO public.election_job VALUES ('billing/org.acme.billing.Jobs#rate', 'fixed rate PT2S', '2026-12-30 01:42:02.54+00', '2026-12-30 01:42:00.54+00', '2026-12-30 01:41:58.54+00', 1, 'ada', 101, '2026-12-30 01:42:00.549+00', NULL, NULL, 'SUCCEEDED', 0, '', '2026-12-30 01:42:00.555+00', false, false, 1960334117939026725);
INSERT INTO public.election_job VALUES ('billing/org.acme.billing.Region#sum/north', 'fixed rate PT2S', '2026-12-30 01:42:02.54+00', '2026-12-30 01:42:00.54+00', '2026-12-30 01:41:58.54+00', 1, 'ada', 101, '2026-12-30 01:42:00.556+00', NULL, NULL, 'SUCCEEDED', 0, '', '2026-12-30 01:42:00.564+00', false, false, 1979725287303221093);
INSERT INTO public.election_job VALUES ('billing/org.acme.billing.Jobs#triggered', 'custom trigger', NULL, '2026-12-30 01:42:00.572+00', '2026-12-30 01:41:58.524+00', 1, 'ada', 101, '2026-12-30 01:42:00.572+00', NULL, NULL, 'SUCCEEDED', 0, '', '2026-12-30 01:42:00.576+00', false, false, 3188157039455940588);
INSERT INTO public.election_job VALUES ('billing/org.acme.billing.Jobs#lambda/fixed rate PT2S', 'fixed rate PT2S', '2026-12-30 01:42:02.548+00', '2026-12-30 01:42:00.548+00', '2026-12-30 01:41:58.548+00', 1, 'ada', 101, '2026-12-30 01:42:00.596+00', NULL, NULL, 'SUCCEEDED', 0, '', '2026-12-30 01:42:00.601+00', false, false, 316437219012194883);
INSERT INTO public.election_lease VALUES ('election-token-floor', NULL, NULL, NULL, 100, 0, 264935218, '');
INSERT INTO public.election_lease VALUES ('billing', 'ada', '', 'jobs-9daed467-cae5-413c-8d36-ba68bcca57db#session-1', 101, 125000, 622553426, '');
INSERT INTO public.election_lease VALUES ('export', 'ada', '', 'jobs-9daed467-cae5-413c-8d36-ba68bcca57db#session-1', 101, 125000, 8502815, '');
INSERT INTO public.election_lease VALUES ('accounts/workers/8/0', 'ada', '', 'jobs-9daed467-cae5-413c-8d36-ba68bcca57db#session-1', 101, 125000, 379174154, '');
INSERT INTO public.election_lease VALUES ('accounts/0', 'ada', '', 'jobs-9daed467-cae5-413c-8d36-ba68bcca57db#session-1', 101, 125000, 622060962, '');
INSERT INTO public.election_lease VALUES ('accounts/1', 'ada', '', 'jobs-9daed467-cae5-413c-8d36-ba68bcca57db#session-1', 101, 125000, 158635827, '');
INSERT INTO public.election_lease VALUES ('accounts/2', 'ada', '', 'jobs-9daed467-cae5-413c-8d36-ba68bcca57db#session-1', 101, 125000, 286715981, '');
INSERT INTO public.election_lease VALUES ('accounts/3', 'ada', '', 'jobs-9daed467-cae5-413c-8d36-ba68bcca57db#session-1', 101, 125000, 450307540, '');
INSERT INTO public.election_lease VALUES ('accounts/4', 'ada', '', 'jobs-9daed467-cae5-413c-8d36-ba68bcca57db#session-1', 101, 125000, 1013517702, '');
INSERT INTO public.election_lease VALUES ('accounts/5', 'ada', '', 'jobs-9daed467-cae5-413c-8d36-ba68bcca57db#session-1', 101, 125000, 276844709, '');
INSERT INTO public.election_lease VALUES ('accounts/6', 'ada', '', 'jobs-9daed467-cae5-413c-8d36-ba68bcca57db#session-1', 101, 125000, 570662446, '');
INSERT INTO public.election_lease VALUES ('accounts/7', 'ada', '', 'jobs-9daed467-cae5-413c-8d36-ba68bcca57db#session-1', 101, 125000, 1020682979, '');
INSERT INTO public.election_lease VALUES ('election-session-jobs-9daed467-cae5-413c-8d36-ba68bcca57db', 'ada', '', 'jobs-9daed467-cae5-413c-8d36-ba68bcca57db', 1, 5000, 11, '');
ALTER TABLE ONLY public.election_fence
    ADD CONSTRAINT election_fence_pkey PRIMARY KEY (name);
ALTER TABLE ONLY public.election_job
    ADD CONSTRAINT election_job_pkey PRIMARY KEY (name);
ALTER TABLE ONLY public.election_lease
    ADD CONSTRAINT election_lease_pkey PRIMARY KEY (name);
