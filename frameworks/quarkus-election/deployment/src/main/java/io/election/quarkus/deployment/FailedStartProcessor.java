package io.election.quarkus.deployment;

import io.election.quarkus.runtime.ElectionRecorder;
import io.quarkus.arc.deployment.BeanContainerBuildItem;
import io.quarkus.arc.deployment.SyntheticBeansRuntimeInitBuildItem;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.Consume;
import io.quarkus.deployment.annotations.ExecutionTime;
import io.quarkus.deployment.annotations.Record;
import io.quarkus.deployment.builditem.ExecutorBuildItem;
import io.quarkus.deployment.builditem.ServiceStartBuildItem;
import io.quarkus.deployment.builditem.ShutdownContextBuildItem;
import io.quarkus.vertx.deployment.VertxBuildItem;

/** The build steps that stop the elections of an application whose start fails. */
class FailedStartProcessor {

  /** Lets running work drain while it still has its threads and beans. */
  @BuildStep
  @Record(ExecutionTime.RUNTIME_INIT)
  @Consume(SyntheticBeansRuntimeInitBuildItem.class)
  @Consume(ExecutorBuildItem.class)
  @Consume(VertxBuildItem.class)
  ServiceStartBuildItem stopBeforeTheExecutors(
      ElectionRecorder recorder, ShutdownContextBuildItem shutdown) {
    recorder.stopAfterFailedStart(shutdown);
    return new ServiceStartBuildItem("election");
  }

  /** Covers a start that fails before the step above. */
  @BuildStep
  @Record(ExecutionTime.STATIC_INIT)
  @Consume(BeanContainerBuildItem.class)
  void stopBeforeTheBeans(ElectionRecorder recorder, ShutdownContextBuildItem shutdown) {
    recorder.stopAfterFailedStart(shutdown);
  }
}
