<?xml version="1.0" encoding="UTF-8"?>
<!-- What SpotBugs takes for a bug and is none, each with its reason. -->
<FindBugsFilter>
  <!-- Records hand on what they hold. It is immutable, made by one of ours, or a document that nobody changes. -->
  <Match>
    <Bug pattern="EI_EXPOSE_REP,EI_EXPOSE_REP2"/>
  </Match>
  <!-- Against finalizers of a subclass, and callers that take our monitors; nobody in the process is to be guarded against. -->
  <Match>
    <Or>
      <Bug pattern="CT_CONSTRUCTOR_THROW"/>
      <Bug code="USO"/>
    </Or>
  </Match>
  <!-- NullAway checks nullable results. Unlike SpotBugs, it sees a test of the same accessor. -->
  <Match>
    <Bug pattern="NP_NULL_ON_SOME_PATH_FROM_RETURN_VALUE"/>
  </Match>
  <!-- One thread at a time takes a turn or sweeps, and a lock orders these threads. -->
  <Match>
    <Class name="~io\.election\.(member\.internal\.loop\.ElectionLoop|client\.lease\.internal\.KeySweep\$Sweep).*"/>
    <Bug code="AT"/>
  </Match>
  <!-- One thread writes; what others read is volatile. -->
  <Match>
    <Class name="~io\.election\.(engine\.driver\.(LoopProgress|MachineDriver)|tasks\.internal\.work\.SupervisedTask|client\.internal\.elections\.(LeasedElection|FollowedNames|LeaseKeeper|SessionKeeper|BackendKeeper))"/>
    <Bug pattern="AT_NONATOMIC_OPERATIONS_ON_SHARED_VARIABLE,AT_STALE_THREAD_WRITE_OF_PRIMITIVE,AT_NONATOMIC_64BIT_PRIMITIVE"/>
  </Match>
  <!-- A BargingMonitor guards these fields. SpotBugs does not know that lock. -->
  <Match>
    <Class name="~io\.election\..*\.(AsyncQueue|BargingMonitor|LogQueue|NameLock|EventDispatcher|ScheduledJob|JobListeners|StoredHistories|JobDispatcher|KeySweep|DemandedNames|CallWorkers|DatabaseThreads|SharedWrites)(\$.*)?"/>
    <Bug code="AT"/>
  </Match>
  <!-- Handles write these fields. -->
  <Match>
    <Class name="io.election.api.thread.internal.BargingMonitor"/>
    <Bug pattern="UWF_UNWRITTEN_FIELD,UWF_NULL_FIELD,NP_UNWRITTEN_FIELD"/>
  </Match>
  <!-- No two subscriptions have the same number. -->
  <Match>
    <Class name="io.election.tasks.internal.work.EventDispatcher$Subscription"/>
    <Bug pattern="EQ_COMPARETO_USE_OBJECT_EQUALS"/>
  </Match>
  <!-- The one place is called with the lock held. -->
  <Match>
    <Class name="io.election.test.Standing"/>
    <Bug pattern="IS2_INCONSISTENT_SYNC"/>
  </Match>
  <!-- The first beat of a row is no secret. It only has to differ from those of a deleted row. -->
  <Match>
    <Class name="io.election.jdbc.Dialect"/>
    <Bug pattern="PREDICTABLE_RANDOM"/>
  </Match>
  <!-- The delay of a firing only spreads the load. -->
  <Match>
    <Class name="io.election.quarkus.runtime.LeaderJob"/>
    <Bug pattern="PREDICTABLE_RANDOM"/>
  </Match>
  <!-- A simulation is repeated by its seed. -->
  <Match>
    <Class name="~io\.election\.simulator\..*"/>
    <Bug pattern="PREDICTABLE_RANDOM"/>
  </Match>
  <!-- Quarkus generates and names these classes. -->
  <Match>
    <Class name="~.*\$\$accessor"/>
    <Bug pattern="NM_CLASS_NAMING_CONVENTION"/>
  </Match>
  <!-- A contract test draws its cases from a seed, so that a failure can be repeated. -->
  <Match>
    <Class name="~io\.election\.((storage\.tck|contracts|layers\.calls)\..*|layers\.CronContract)"/>
    <Bug pattern="PREDICTABLE_RANDOM,DMI_RANDOM_USED_ONLY_ONCE"/>
  </Match>
  <!-- Test kits start the programs and servers that their tests name, and talk to them on loopback. -->
  <Match>
    <Class name="~io\.election\.(storage\.tck|contracts|fixtures)\..*"/>
    <Bug pattern="COMMAND_INJECTION,UNENCRYPTED_SOCKET,UNENCRYPTED_SERVER_SOCKET"/>
  </Match>
  <!-- Its tasks end with an exception when a socket is closed, which is their normal end. -->
  <Match>
    <Class name="io.election.contracts.FaultyLink"/>
    <Bug pattern="RV_RETURN_VALUE_IGNORED_BAD_PRACTICE"/>
  </Match>
  <!-- Test servers take random ports and are called on them, are found where Debian installs them, and read their settings as another user. -->
  <Match>
    <Class name="~io\.election\.fixtures\.servers\..*"/>
    <Bug pattern="PREDICTABLE_RANDOM,DMI_HARDCODED_ABSOLUTE_FILENAME,OVERLY_PERMISSIVE_FILE_PERMISSION,URLCONNECTION_SSRF_FD"/>
  </Match>
  <!-- Benchmarks and their servers start the programs and use the files and ports that their user names. -->
  <Match>
    <Class name="~io\.election\.(benchmarks|engines)\..*"/>
    <Or>
      <Bug category="SECURITY"/>
      <Bug pattern="DMI_HARDCODED_ABSOLUTE_FILENAME,DMI_RANDOM_USED_ONLY_ONCE,DM_EXIT,VO_VOLATILE_INCREMENT"/>
    </Or>
  </Match>
  <!-- The caller has the loop. -->
  <Match>
    <Class name="io.election.fixtures.nodes.ScriptedLeader"/>
    <Bug pattern="WA_NOT_IN_LOOP"/>
  </Match>
  <!-- HTTP and JSON have the same line ends on every platform. -->
  <Match>
    <Class name="io.election.fixtures.nodes.ScriptedNodes"/>
    <Bug pattern="VA_FORMAT_STRING_USES_NEWLINE"/>
  </Match>
  <!-- No part of the pattern of a request line can match the character that begins the next part. -->
  <Match>
    <Class name="io.election.transport.stream.HttpExchange"/>
    <Bug pattern="REDOS"/>
  </Match>
  <!-- No frame can contain a separator, and their number is bounded. -->
  <Match>
    <Class name="io.election.cli.application.ErrorParts"/>
    <Bug pattern="REDOS"/>
  </Match>
  <!-- Only the periodic sweep uses the time of renewal. -->
  <Match>
    <Class name="io.election.transport.stream.InboundConnection"/>
    <Bug pattern="AT_NONATOMIC_64BIT_PRIMITIVE"/>
  </Match>
  <!-- A list of numbers. -->
  <Match>
    <Class name="~io\.election\.simulator\..*"/>
    <Bug pattern="BX_UNBOXING_IMMEDIATELY_REBOXED"/>
  </Match>
  <!-- Who reads it back elsewhere has the message. -->
  <Match>
    <Class name="~io\.election\.(api\.NotLeaderException|client\.NodeException)"/>
    <Bug pattern="SE_TRANSIENT_FIELD_NOT_RESTORED"/>
  </Match>
  <!-- A record is the same on every platform, and so is a text block. -->
  <Match>
    <Class name="~io\.election\.(api\.store\.ElectionRecord|cli\.control\.ForceNewClusterCommand)"/>
    <Bug pattern="VA_FORMAT_STRING_USES_NEWLINE"/>
  </Match>
  <!-- It waits for at most so long, whatever comes of it. -->
  <Match>
    <Class name="io.election.http.events.RemoteTask"/>
    <Bug pattern="RV_RETURN_VALUE_IGNORED"/>
  </Match>
  <!-- It waits for at most so long, or until there is something to do. -->
  <Match>
    <Class name="io.election.cli.run.WorkTree"/>
    <Bug pattern="RV_RETURN_VALUE_IGNORED"/>
  </Match>
  <!-- Only looks whether a port is free, and talks to nobody. -->
  <Match>
    <Class name="~io\.election\.(quarkus\.ListenAddress|test\.RealNode|cli\.cluster\.(ClusterPlan|TrainingRun))"/>
    <Bug pattern="UNENCRYPTED_SERVER_SOCKET"/>
  </Match>
  <!-- Only looks whether anything accepts a connection, and sends nothing. -->
  <Match>
    <Class name="io.election.cli.control.Presence"/>
    <Bug pattern="UNENCRYPTED_SOCKET"/>
  </Match>
  <!-- The command line runs what the person who calls it asks for, as that person, and without a shell. -->
  <Match>
    <Class name="~io\.election\.cli\..*"/>
    <Bug pattern="COMMAND_INJECTION"/>
  </Match>
  <!-- A script of its own, with the id of this process. -->
  <Match>
    <Class name="io.election.transport.rest.lastwords.ExecutorProcess"/>
    <Bug pattern="COMMAND_INJECTION"/>
  </Match>
  <!-- It asks the nodes that whoever calls it names. -->
  <Match>
    <Class name="~io\.election\.(client|cli\.run)\..*"/>
    <Bug pattern="URLCONNECTION_SSRF_FD"/>
  </Match>
  <!-- Set and read by the parser of the command line. -->
  <Match>
    <Class name="~io\.election\.cli\.simulate\.ConditionOptions.*"/>
    <Bug pattern="URF_UNREAD_FIELD"/>
  </Match>
  <!-- Takes the name in a certificate apart, and asks no directory. -->
  <Match>
    <Class name="io.election.api.transport.MemberCertificate"/>
    <Bug pattern="LDAP_INJECTION"/>
  </Match>
  <!-- The JNDI name comes from the application's keys. -->
  <Match>
    <Class name="io.election.cdi.PayaraHook"/>
    <Bug pattern="LDAP_INJECTION"/>
  </Match>
  <!-- Statements are made of constants, quoted identifiers and the pool's initial SQL. All values are parameters. -->
  <Match>
    <Class name="~io\.election\.jdbc\.(AutoCommit|DatabaseCall|RowFences?|\w*Dialect|TableHolders|TableSetup)"/>
    <Bug pattern="SQL_INJECTION_JDBC,SQL_PREPARED_STATEMENT_GENERATED_FROM_NONCONSTANT_STRING"/>
  </Match>
  <!-- A test runs its own statements, and those of the manual. -->
  <Match>
    <Class name="io.election.layers.AgeContract"/>
    <Bug pattern="SQL_INJECTION_JDBC"/>
  </Match>
  <!-- It reads the locations that the operator names, as Quarkus would. -->
  <Match>
    <Class name="io.election.node.ConfigurationFiles$Loader"/>
    <Bug pattern="URLCONNECTION_SSRF_FD"/>
  </Match>
  <!-- One thread uses these fields: the connection's event loop, or the thread that supervises the program. -->
  <Match>
    <Class name="~io\.election\.(http\.connections\.BufferMeter|http\.events\.ChangeWatcher|cli\.run\.Supervision)"/>
    <Bug code="AT"/>
  </Match>
  <!-- The process shares one queue, and tests make their own. -->
  <Match>
    <Class name="io.election.api.log.LogQueue"/>
    <Bug pattern="MS_EXPOSE_REP,SING_SINGLETON_HAS_NONPRIVATE_CONSTRUCTOR"/>
  </Match>
  <!-- They print an uncaught exception to standard error, as the JVM does. -->
  <Match>
    <Class name="~io\.election\.(node\.OutOfMemoryExit|cli\.run\.LinkageExit)"/>
    <Bug pattern="INFORMATION_EXPOSURE_THROUGH_AN_ERROR_MESSAGE"/>
  </Match>
  <!-- TLS goes on top if the URL asks for it, and RFC 6455 prescribes SHA-1 for the handshake. -->
  <Match>
    <Class name="io.election.client.internal.http.TextSocket"/>
    <Bug pattern="UNENCRYPTED_SOCKET,WEAK_MESSAGE_DIGEST_SHA1"/>
  </Match>
  <!-- One thread uses each of these fields: the keeper's, an event loop, or the test's. -->
  <Match>
    <Class name="~io\.election\.(client\.internal\.elections\.PartitionGroups|benchmarks\.SessionLoad.*|contracts\.transport\.TransportContract)"/>
    <Bug code="AT"/>
  </Match>
  <!-- The private executor also serves as the lock of its keep-alive time. -->
  <Match>
    <Class name="io.election.api.file.Reloading"/>
    <Bug pattern="JLM_JSR166_UTILCONCURRENT_MONITORENTER"/>
  </Match>
  <!-- Spring never serializes an advisor, and CDI injects a serializable proxy of an extension. -->
  <Match>
    <Class name="~io\.election\.(spring\.internal\.guard\.LeaderOnlyAdvisor|cdi\.GuardInterceptor)"/>
    <Bug code="Se"/>
  </Match>
  <!-- Only tests use it, to read private defaults. -->
  <Match>
    <Class name="io.election.fixtures.release.Internals"/>
    <Bug code="REFLF"/>
  </Match>
  <!-- ScheduledJob.ask holds the job's lock around each lambda. Other threads read only the volatile end of a lease. -->
  <Match>
    <Class name="io.election.tasks.schedule.RunLease"/>
    <Bug code="AT"/>
  </Match>
  <!-- These paths come from the operator's configuration, and are only tested for existence. -->
  <Match>
    <Or>
      <Class name="io.election.member.keys.KeyFormat"/>
      <Class name="io.election.quarkus.MovedDataDirectory"/>
    </Or>
    <Bug pattern="PATH_TRAVERSAL_IN"/>
  </Match>
  <!-- The process is ours, and the pause is harmless only at that moment. -->
  <Match>
    <Class name="io.election.node.FirstCollection"/>
    <Bug pattern="DM_GC"/>
  </Match>
  <!-- Hibernate declares these values non-null, but a read-only entity has no loaded state, a lazy attribute no old value, and a detached collection no entry. -->
  <Match>
    <Package name="io.election.framework.entities"/>
    <Bug pattern="RCN_REDUNDANT_NULLCHECK_OF_NONNULL_VALUE,NP_NONNULL_PARAM_VIOLATION"/>
  </Match>
  <!-- A session does not serialize its listeners. -->
  <Match>
    <Class name="io.election.framework.entities.HeldSession"/>
    <Bug pattern="SE_BAD_FIELD"/>
  </Match>
  <!-- CDI injects a proxy of the extension, which can be serialized. -->
  <Match>
    <Class name="io.election.cdi.TimerInterceptor"/>
    <Bug pattern="SE_BAD_FIELD"/>
  </Match>
  <!-- The inherited equals would ignore the time zone of the application's trigger. -->
  <Match>
    <Class name="io.election.spring.internal.jobs.CronFirings"/>
    <Bug pattern="EQ_OVERRIDING_EQUALS_NOT_SYMMETRIC"/>
  </Match>
  <!-- The finally block unlocks the list of all locks that were taken. -->
  <Match>
    <Class name="io.election.tasks.internal.calls.KeyFence"/>
    <Method name="raiseTogether"/>
    <Bug pattern="UL_UNRELEASED_LOCK"/>
  </Match>
  <!-- No plain BasicValue has the type of these values, so it equals none of them either. -->
  <Match>
    <Class name="io.election.framework.calls.ThisCallReader$Tracked"/>
    <Bug pattern="EQ_OVERRIDING_EQUALS_NOT_SYMMETRIC"/>
  </Match>
</FindBugsFilter>
