package io.election.dashboard;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.stream.IntStream;

/** Answers of an application in which jobs have failed, missed a run and been paused. */
final class ScriptedJobs {

  private static final String ERROR =
      "java.lang.IllegalStateException: invoice 4711 was not sent; root cause: java.net.ConnectException: Connection refused";
  private static final String DETAIL =
      ERROR
          + "; at Mailer.connect(Mailer.java:58), Billing.send(Billing.java:31); trace 4bf92f3577b34da6a3ce929d0e0e4736";

  static final String HISTORY =
      """
      {"stored":true,"note":null,"events":[
       {"kind":"FAILED","time":"2026-03-02T02:00:00Z","due":"2026-03-02T02:00:00Z","count":1,
        "replica":"web-1","attempt":1,"durationMs":4200,"detail":"%s"},
       {"kind":"SUCCEEDED","time":"2026-03-01T02:00:00Z","due":"2026-03-01T02:00:00Z","count":1,
        "replica":"web-1","attempt":1,"durationMs":41000},
       {"kind":"RESUMED","time":"2026-02-28T16:40:12Z","count":1,"replica":"web-2","login":"admin"},
       {"kind":"PAUSED","time":"2026-02-28T15:02:47Z","count":1,"replica":"web-2","login":"admin"},
       {"kind":"MISSED","time":"2026-02-28T06:31:09Z","firstDue":"2026-02-27T02:00:00Z",
        "due":"2026-02-28T02:00:00Z","count":2,"replica":"web-1"},
       {"kind":"SUCCEEDED","time":"2026-02-26T02:00:00Z","due":"2026-02-26T02:00:00Z","count":1,
        "replica":"web-3","attempt":1,"durationMs":38000}]}
      """
          .formatted(DETAIL);

  private ScriptedJobs() {}

  /** Returns an overview in which five notable jobs follow so many healthy ones. */
  static String overview(int healthy) {
    String jobs =
        String.join(
            ",",
            IntStream.rangeClosed(1, healthy)
                .mapToObj(number -> job("Archive#region" + number, 1, "", ""))
                .collect(joining(",")),
            job(
                "Legacy#export",
                6,
                "",
                "'declared':false,'mayForget':true,'location':'the row \\u0027orders/org.acme.Legacy#export\\u0027 of the table election_job',"),
            job("Stock#count", 5, "AS", "'lastFailure':'2026-03-02T05:00:00Z',")
                .replace("0 0 5 * * *", "fixed rate PT24H"),
            job("Newsletter#mail", 7, "", "'paused':true,")
                .replaceFirst("'mayRun':true,'nextDue':'.*?',", ""),
            job("Prices#update", 4, "M", "'missed':true,'lastMiss':'2026-03-02T04:00:00Z',")
                .replace("'started':'2026-03-02", "'started':'2026-03-01"),
            job(
                    "Billing#send",
                    2,
                    "MSF",
                    "'failed':true,'lastSuccess':'2026-03-01T02:00:41Z','failureDetail':'"
                        + DETAIL
                        + "',")
                .replace(
                    "'SUCCEEDED','durationMs':31000",
                    "'FAILED','durationMs':4200,'error':'" + ERROR + "'"));
    return """
        {'application':'orders','replica':'web-2','engine':'jdbc','now':'2026-03-02T09:14:05Z',
         'engineDescription':'the table public.election_lease','mayChange':true,'problems':[],
         'elections':[{'name':'orders','state':'HELD','holder':{'name':'web-1'},'token':'7'}],
         'drainTimeoutMs':25000,'members':[],'partitions':[],'jobs':[%s]}
        """
        .formatted(jobs)
        .replace('\'', '"');
  }

  /** Returns the name of a lock of {@link #crowded}. */
  static String lock(int number) {
    return List.of("billing/exports/eu-west-1/customer-invoices/", "کتاب\u200cها/", "倉庫の在庫/")
            .get(number % 3)
        + number;
  }

  /** Returns an overview with 50 jobs and 50 locks, whose leader hands over during a run. */
  static String crowded() {
    String pod = "orders-backend-deployment-7d9f8c6b5d-x2k4q";
    String locks =
        IntStream.range(0, 50)
            .mapToObj(
                number ->
                    """
                    {'name':'%s','state':'HELD','holder':{'name':'web-1'},'token':'1700000%d',
                     'onDemand':true,'mayTransfer':true,'runningJobs':[%s],
                     'calls':{'count':12480,'busy':31,'longestWaitMs':90000}}
                    """
                        .formatted(
                            lock(number),
                            number,
                            number == 0 ? "'orders/org.acme.Archive#region1'" : ""))
            .collect(joining(","));
    return overview(45)
        .replace('"', '\'')
        .replace(
            "'token':'7'}",
            "'token':'7','mayTransfer':true,'handOver':{'to':'web-2'},"
                + "'runningJobs':['orders/org.acme.Stock#count']},"
                + locks)
        .replaceFirst("(Stock#count'.*?'running':)null", "$1{'id':'run-1'}")
        .replaceFirst("(region1','schedule.*?'running':)null", "$1{'id':'run-2'}")
        .replace("Prices#update", "NightlyCustomerPriceRecalculationService#تحديث_الأسعار")
        .replace("web-1", pod)
        .replace('\'', '"');
  }

  private static String job(String name, int hour, String latest, String fields) {
    String outcomes = "S".repeat(20 - latest.length()) + latest;
    String durations =
        IntStream.range(0, outcomes.length())
            .map(
                run ->
                    switch (outcomes.charAt(run)) {
                      case 'S' -> 21_000 + run * (run + hour) % 11 * 2_000;
                      case 'F' -> 4_200;
                      default -> 0;
                    })
            .mapToObj(String::valueOf)
            .collect(joining(","));
    return """
        {'id':'orders/org.acme.%1$s',%3$s'schedule':'0 0 %2$d * * *','recorded':true,'running':null,
         'mayRun':true,'nextDue':'2026-03-03T0%2$d:00:00Z',
         'lastRun':{'replica':'web-1','started':'2026-03-02T0%2$d:00:00Z'},
         'result':{'outcome':'SUCCEEDED','durationMs':31000},
         'recent':{'outcomes':'%4$s','durationsMs':[%5$s]}}
        """
        .formatted(name, hour, fields, outcomes, durations);
  }
}
