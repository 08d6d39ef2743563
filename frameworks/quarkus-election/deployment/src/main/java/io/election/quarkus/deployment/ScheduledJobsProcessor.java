package io.election.quarkus.deployment;

import io.election.quarkus.runtime.ElectionRecorder;
import io.election.quarkus.runtime.LeaderJobs;
import io.election.quarkus.runtime.NotLeader;
import io.election.quarkus.runtime.OwnSkipPredicates;
import io.quarkus.arc.deployment.AdditionalBeanBuildItem;
import io.quarkus.arc.deployment.AnnotationsTransformerBuildItem;
import io.quarkus.arc.deployment.SyntheticBeanBuildItem;
import io.quarkus.deployment.Capabilities;
import io.quarkus.deployment.Capability;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.ExecutionTime;
import io.quarkus.deployment.annotations.Record;
import io.quarkus.deployment.builditem.CombinedIndexBuildItem;
import io.quarkus.deployment.builditem.nativeimage.ReflectiveClassBuildItem;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationTransformation;
import org.jboss.jandex.AnnotationTransformation.TransformationContext;
import org.jboss.jandex.AnnotationValue;
import org.jboss.jandex.DotName;
import org.jboss.jandex.MethodInfo;
import org.jboss.jandex.Type;

/** Lets {@link LeaderJobs} decide each firing of a scheduled {@code @LeaderOnly} method. */
class ScheduledJobsProcessor {

  private static final String SKIP = "skipExecutionIf";
  private static final String IDENTITY = "identity";

  @BuildStep
  @Record(ExecutionTime.STATIC_INIT)
  void recordOwnPredicates(
      Capabilities capabilities,
      CombinedIndexBuildItem index,
      ElectionRecorder recorder,
      BuildProducer<SyntheticBeanBuildItem> synthetic,
      BuildProducer<ReflectiveClassBuildItem> reflection) {
    if (capabilities.isMissing(Capability.SCHEDULER)) {
      return;
    }
    Map<String, List<String>> own = ownPredicates(index);
    own.values().stream()
        .flatMap(List::stream)
        .filter(name -> !name.isEmpty())
        .forEach(name -> reflection.produce(ReflectiveClassBuildItem.builder(name).build()));
    synthetic.produce(
        SyntheticBeanBuildItem.configure(OwnSkipPredicates.class)
            .scope(Singleton.class)
            .runtimeValue(recorder.ownSkipPredicates(own))
            .done());
  }

  @BuildStep
  void skippedTurnsAreToldAsSkipped(
      Capabilities capabilities,
      CombinedIndexBuildItem index,
      BuildProducer<AdditionalBeanBuildItem> beans,
      BuildProducer<AnnotationsTransformerBuildItem> transformations) {
    if (capabilities.isMissing(Capability.SCHEDULER)) {
      return;
    }
    beans.produce(
        AdditionalBeanBuildItem.builder()
            .addBeanClasses(NotLeader.class, LeaderJobs.class)
            .setDefaultScope(DotName.createSimple(Singleton.class))
            .setUnremovable()
            .build());
    Map<String, List<String>> guarded = ownPredicates(index);
    transformations.produce(
        new AnnotationsTransformerBuildItem(
            AnnotationTransformation.forMethods()
                .whenAnyMatch(ElectionProcessor.SCHEDULED, ElectionProcessor.SCHEDULES)
                .whenMethod(method -> guarded.containsKey(description(method)))
                .transform(ScheduledJobsProcessor::skipWhereNobodyLeads)));
  }

  /** See {@link OwnSkipPredicates#byMethod}. */
  private static Map<String, List<String>> ownPredicates(CombinedIndexBuildItem index) {
    LeaderOnlyGuard guard = new LeaderOnlyGuard(index.getIndex());
    Map<String, List<String>> own = new TreeMap<>();
    for (DotName kind : List.of(ElectionProcessor.SCHEDULED, ElectionProcessor.SCHEDULES)) {
      for (AnnotationInstance use : index.getIndex().getAnnotations(kind)) {
        if (use.target() instanceof MethodInfo method && guard.of(method) != null) {
          List<String> names = new ArrayList<>();
          schedules(use).forEach(schedule -> names.add(ownPredicate(schedule)));
          own.put(description(method), names);
        }
      }
    }
    return own;
  }

  private static String ownPredicate(AnnotationInstance schedule) {
    AnnotationValue predicate = schedule.value(SKIP);
    String name = predicate == null ? "" : predicate.asClass().name().toString();
    return name.equals(NotLeader.class.getName()) ? "" : name;
  }

  private static String description(MethodInfo method) {
    return method.declaringClass().name() + "#" + method.name();
  }

  private static List<AnnotationInstance> schedules(AnnotationInstance use) {
    return use.name().equals(ElectionProcessor.SCHEDULES)
        ? List.of(use.value().asNestedArray())
        : List.of(use);
  }

  private static void skipWhereNobodyLeads(TransformationContext method) {
    String description = description(method.declaration().asMethod());
    for (AnnotationInstance each : List.copyOf(method.annotations())) {
      if (each.name().equals(ElectionProcessor.SCHEDULED)) {
        method.remove(each::equals);
        method.add(guarded(each, "1_" + description));
      } else if (each.name().equals(ElectionProcessor.SCHEDULES)) {
        List<AnnotationInstance> schedules = schedules(each);
        AnnotationValue[] values = new AnnotationValue[schedules.size()];
        for (int index = 0; index < values.length; index++) {
          values[index] =
              AnnotationValue.createNestedAnnotationValue(
                  "", guarded(schedules.get(index), (index + 1) + "_" + description));
        }
        method.remove(each::equals);
        method.add(
            AnnotationInstance.create(
                ElectionProcessor.SCHEDULES,
                each.target(),
                List.of(AnnotationValue.createArrayValue("value", values))));
      }
    }
  }

  /**
   * @param identity the default of the simple scheduler. It is written out, so that a firing leads
   *     back to its schedule with every implementation
   */
  private static AnnotationInstance guarded(AnnotationInstance schedule, String identity) {
    List<AnnotationValue> values = new ArrayList<>(schedule.values());
    values.removeIf(value -> value.name().equals(SKIP));
    values.add(
        AnnotationValue.createClassValue(
            SKIP, Type.create(DotName.createSimple(NotLeader.class), Type.Kind.CLASS)));
    if (schedule.value(IDENTITY) == null) {
      values.add(AnnotationValue.createStringValue(IDENTITY, identity));
    }
    return AnnotationInstance.create(ElectionProcessor.SCHEDULED, schedule.target(), values);
  }
}
