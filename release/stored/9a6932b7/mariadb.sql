CREATE TABLE `election_fence` (
  `name` varchar(255) NOT NULL,
  `token` bigint(20) NOT NULL,
  PRIMARY KEY (`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `election_fence` VALUES ('billing',101);
INSERT INTO `election_fence` VALUES ('job:billing/org.acme.billing.Ledger#bill',101);
CREATE TABLE `election_job` (
  `name` varchar(255) NOT NULL,
  `schedule` varchar(255) DEFAULT NULL,
  `next_due` datetime(3) DEFAULT NULL,
  `due` datetime(3) DEFAULT NULL,
  `previous_due` datetime(3) DEFAULT NULL,
  `attempt` int(11) DEFAULT NULL,
  `replica` varchar(255) DEFAULT NULL,
  `token` bigint(20) DEFAULT NULL,
  `started` datetime(3) DEFAULT NULL,
  `run_id` varchar(255) DEFAULT NULL,
  `run_ttl_millis` bigint(20) DEFAULT NULL,
  `outcome` varchar(255) DEFAULT NULL,
  `duration_millis` bigint(20) DEFAULT NULL,
  `error` varchar(255) DEFAULT NULL,
  `last_success` datetime(3) DEFAULT NULL,
  `paused` tinyint(1) NOT NULL,
  `run_requested` tinyint(1) NOT NULL,
  `version` bigint(20) NOT NULL,
  PRIMARY KEY (`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `election_job` VALUES ('billing/opening','runOnce',NULL,'2026-01-01 00:00:00.000',NULL,1,'ada',1798594935191,'2026-12-30 01:42:15.191',NULL,NULL,'SUCCEEDED',2,'','2026-12-30 01:42:15.204',0,0,3124585607405683568);
INSERT INTO `election_job` VALUES ('billing/org.acme.billing.Jobs#archive','fixed delay PT175200H','2046-12-25 01:42:13.668','2026-12-30 01:42:13.668',NULL,1,'ada',101,'2026-12-30 01:42:14.329','e7484aab-38b8-4c4b-8f9e-3cab7ed808d7',12135,NULL,NULL,NULL,NULL,0,0,2266076751092053388);
INSERT INTO `election_job` VALUES ('billing/org.acme.billing.Jobs#async','cron */2 * * * * * UTC','2026-12-30 01:42:28.000','2026-12-30 01:42:26.000','2026-12-30 01:42:24.000',1,'ada',101,'2026-12-30 01:42:26.027',NULL,NULL,'SUCCEEDED',3,'','2026-12-30 01:42:26.040',0,0,3856606536857417063);
INSERT INTO `election_job` VALUES ('billing/org.acme.billing.Jobs#cron','cron */2 * * * * * UTC','2026-12-30 01:42:28.000','2026-12-30 01:42:26.000','2026-12-30 01:42:24.000',1,'ada',101,'2026-12-30 01:42:26.003',NULL,NULL,'SUCCEEDED',6,'','2026-12-30 01:42:26.017',0,0,1374857671323342343);
INSERT INTO `election_job` VALUES ('billing/org.acme.billing.Jobs#frequent','fixed delay PT0.4S','2026-12-30 01:42:26.783','2026-12-30 01:42:26.383','2026-12-30 01:42:25.961',1,'ada',101,'2026-12-30 01:42:26.383','92f961d5-c461-4696-8ebf-0b54873ff8e5',5000,'SUCCEEDED',9,'','2026-12-30 01:42:26.393',0,0,2424102049322058316);
INSERT INTO `election_job` VALUES ('billing/org.acme.billing.Jobs#lambda/fixed rate PT2S','fixed rate PT2S','2026-12-30 01:42:27.679','2026-12-30 01:42:25.679','2026-12-30 01:42:23.679',1,'ada',101,'2026-12-30 01:42:25.694',NULL,NULL,'SUCCEEDED',7,'','2026-12-30 01:42:25.716',0,0,4227304987644619343);
INSERT INTO `election_job` VALUES ('billing/org.acme.billing.Jobs#once','once after a start',NULL,'2026-12-30 01:42:15.681',NULL,1,'ada',101,'2026-12-30 01:42:15.681',NULL,NULL,'SUCCEEDED',3,'','2026-12-30 01:42:15.692',0,0,4118315494572614554);
INSERT INTO `election_job` VALUES ('billing/org.acme.billing.Jobs#rare','fixed rate PT175200H','2046-12-25 01:42:13.658','2026-12-30 01:42:13.658',NULL,1,'ada',101,'2026-12-30 01:42:14.181',NULL,NULL,'SUCCEEDED',7,'','2026-12-30 01:42:14.204',0,0,654184493716759163);
INSERT INTO `election_job` VALUES ('billing/org.acme.billing.Jobs#rate','fixed rate PT2S','2026-12-30 01:42:27.647','2026-12-30 01:42:25.647','2026-12-30 01:42:23.647',1,'ada',101,'2026-12-30 01:42:25.655',NULL,NULL,'SUCCEEDED',2,'','2026-12-30 01:42:25.673',0,0,4501165515249860396);
INSERT INTO `election_job` VALUES ('billing/org.acme.billing.Jobs#registered','fixed delay PT2S','2026-12-30 01:42:28.559','2026-12-30 01:42:26.502','2026-12-30 01:42:24.476',1,'ada',101,'2026-12-30 01:42:26.544',NULL,NULL,'SUCCEEDED',0,'','2026-12-30 01:42:26.559',0,0,446679610586384919);
INSERT INTO `election_job` VALUES ('billing/org.acme.billing.Jobs#triggered','custom trigger',NULL,'2026-12-30 01:42:25.551','2026-12-30 01:42:23.532',1,'ada',101,'2026-12-30 01:42:25.551',NULL,NULL,'SUCCEEDED',6,'','2026-12-30 01:42:25.571',0,0,4005214324643803877);
INSERT INTO `election_job` VALUES ('billing/org.acme.billing.Jobs#twice','cron 0/4 * * * * * UTC','2026-12-30 01:42:28.000','2026-12-30 01:42:24.000','2026-12-30 01:42:20.000',1,'ada',101,'2026-12-30 01:42:24.015',NULL,NULL,'SUCCEEDED',0,'','2026-12-30 01:42:24.025',0,0,3362784643230160666);
INSERT INTO `election_job` VALUES ('billing/org.acme.billing.Jobs#twice/2','cron 2/4 * * * * * UTC','2026-12-30 01:42:30.000','2026-12-30 01:42:26.000','2026-12-30 01:42:22.000',1,'ada',101,'2026-12-30 01:42:26.012',NULL,NULL,'SUCCEEDED',2,'','2026-12-30 01:42:26.028',0,0,2590353537817696171);
INSERT INTO `election_job` VALUES ('billing/org.acme.billing.Ledger#bill','fixed delay PT2S','2026-12-30 01:42:26.826','2026-12-30 01:42:24.749','2026-12-30 01:42:22.695',1,'ada',101,'2026-12-30 01:42:24.783',NULL,NULL,'SUCCEEDED',18,'','2026-12-30 01:42:24.826',0,0,1227058736095647491);
INSERT INTO `election_job` VALUES ('billing/org.acme.billing.Region#sum/north','fixed rate PT2S','2026-12-30 01:42:27.662','2026-12-30 01:42:25.662','2026-12-30 01:42:23.662',1,'ada',101,'2026-12-30 01:42:25.672',NULL,NULL,'SUCCEEDED',2,'','2026-12-30 01:42:25.677',0,0,1887092921257085563);
INSERT INTO `election_job` VALUES ('billing/org.acme.billing.Region#sum/south','fixed rate PT2S','2026-12-30 01:42:27.664','2026-12-30 01:42:25.664','2026-12-30 01:42:23.664',1,'ada',101,'2026-12-30 01:42:25.674',NULL,NULL,'SUCCEEDED',0,'','2026-12-30 01:42:25.678',0,0,2404556219930572478);
INSERT INTO `election_job` VALUES ('export/mail','cron */2 * * * * * UTC',NULL,'2026-12-30 01:42:20.000','2026-12-30 01:42:18.000',1,'ada',101,'2026-12-30 01:42:20.030',NULL,NULL,'FAILED',7,'java.lang.IllegalStateException: the mail server in Zürich is down',NULL,1,0,3943774817646870360);
CREATE TABLE `election_lease` (
  `name` varchar(255) NOT NULL,
  `holder` varchar(255) DEFAULT NULL,
  `address` varchar(255) DEFAULT NULL,
  `instance` varchar(255) DEFAULT NULL,
  `token` bigint(20) NOT NULL,
  `ttl_millis` bigint(20) NOT NULL,
  `beat` bigint(20) NOT NULL,
  `wanted` varchar(255) NOT NULL,
  PRIMARY KEY (`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `election_lease` VALUES ('accounts/0','ada','','jobs-c64089c0-6179-49d9-8119-20394d18f283#session-1',101,125000,296754058,'');
INSERT INTO `election_lease` VALUES ('accounts/1','ada','','jobs-c64089c0-6179-49d9-8119-20394d18f283#session-1',101,125000,438762696,'');
INSERT INTO `election_lease` VALUES ('accounts/2','ada','','jobs-c64089c0-6179-49d9-8119-20394d18f283#session-1',101,125000,585793950,'');
INSERT INTO `election_lease` VALUES ('accounts/3','ada','','jobs-c64089c0-6179-49d9-8119-20394d18f283#session-1',101,125000,180904168,'');
INSERT INTO `election_lease` VALUES ('accounts/4','ada','','jobs-c64089c0-6179-49d9-8119-20394d18f283#session-1',101,125000,854828144,'');
INSERT INTO `election_lease` VALUES ('accounts/5','ada','','jobs-c64089c0-6179-49d9-8119-20394d18f283#session-1',101,125000,843216095,'');
INSERT INTO `election_lease` VALUES ('accounts/6','ada','','jobs-c64089c0-6179-49d9-8119-20394d18f283#session-1',101,125000,1057928080,'');
INSERT INTO `election_lease` VALUES ('accounts/7','ada','','jobs-c64089c0-6179-49d9-8119-20394d18f283#session-1',101,125000,860973802,'');
INSERT INTO `election_lease` VALUES ('accounts/workers/8/0','ada','','jobs-c64089c0-6179-49d9-8119-20394d18f283#session-1',101,125000,438196461,'');
INSERT INTO `election_lease` VALUES ('billing','ada','','jobs-c64089c0-6179-49d9-8119-20394d18f283#session-1',101,125000,733574461,'');
INSERT INTO `election_lease` VALUES ('election-session-jobs-c64089c0-6179-49d9-8119-20394d18f283','ada','','jobs-c64089c0-6179-49d9-8119-20394d18f283',1,5000,11,'');
INSERT INTO `election_lease` VALUES ('election-token-floor',NULL,NULL,NULL,100,0,995934800,'');
INSERT INTO `election_lease` VALUES ('export','ada','','jobs-c64089c0-6179-49d9-8119-20394d18f283#session-1',101,125000,1053907725,'');
