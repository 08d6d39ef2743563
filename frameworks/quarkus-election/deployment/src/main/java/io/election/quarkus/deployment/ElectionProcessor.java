package io.election.quarkus.deployment;

import io.election.api.NotLeaderException;
import io.election.quarkus.runtime.AdminResource;
import io.election.quarkus.runtime.DashboardRoute;
import io.election.quarkus.runtime.DevUiState;
import io.election.quarkus.runtime.ManagementRoutes;
import io.election.quarkus.runtime.NotLeaderMapper;
import io.quarkus.arc.deployment.AdditionalBeanBuildItem;
import io.quarkus.arc.deployment.CustomScopeAnnotationsBuildItem;
import io.quarkus.arc.deployment.ExcludedTypeBuildItem;
import io.quarkus.arc.deployment.ValidationPhaseBuildItem;
import io.quarkus.arc.deployment.ValidationPhaseBuildItem.ValidationErrorBuildItem;
import io.quarkus.arc.processor.BeanInfo;
import io.quarkus.bootstrap.classloading.QuarkusClassLoader;
import io.quarkus.deployment.IsLocalDevelopment;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.builditem.AdditionalIndexedClassesBuildItem;
import io.quarkus.deployment.builditem.CombinedIndexBuildItem;
import io.quarkus.deployment.builditem.FeatureBuildItem;
import io.quarkus.devui.spi.JsonRPCProvidersBuildItem;
import io.quarkus.devui.spi.page.CardPageBuildItem;
import io.quarkus.devui.spi.page.Page;
import io.quarkus.resteasy.reactive.spi.ExceptionMapperBuildItem;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Priorities;
import java.util.HashSet;
import java.util.Set;
import org.jboss.jandex.DotName;

/** The build steps of the extension. */
class ElectionProcessor {

  static final DotName SCHEDULED = DotName.createSimple("io.quarkus.scheduler.Scheduled");
  static final DotName SCHEDULES = DotName.createSimple("io.quarkus.scheduler.Scheduled$Schedules");

  @BuildStep(onlyIf = SupportedQuarkus.class)
  FeatureBuildItem feature() {
    return new FeatureBuildItem("election");
  }

  @BuildStep
  void measureWithMicrometerAlone(BuildProducer<ExcludedTypeBuildItem> excluded) {
    if (!QuarkusClassLoader.isClassPresentAtRuntime(
        "io.micrometer.core.instrument.MeterRegistry")) {
      excluded.produce(new ExcludedTypeBuildItem("io.election.quarkus.metrics.MicrometerMeasures"));
    }
  }

  @BuildStep
  AdditionalBeanBuildItem dashboard() {
    return AdditionalBeanBuildItem.builder()
        .addBeanClasses(DashboardRoute.class, AdminResource.class, ManagementRoutes.class)
        .setDefaultScope(DotName.createSimple(Singleton.class))
        .setUnremovable()
        .build();
  }

  @BuildStep
  AdditionalIndexedClassesBuildItem adminResource() {
    return new AdditionalIndexedClassesBuildItem(AdminResource.class.getName());
  }

  /** After any of the application's own for the same exception. */
  @BuildStep
  ExceptionMapperBuildItem whoLeadsInsteadOfAnError() {
    return new ExceptionMapperBuildItem(
        NotLeaderMapper.class.getName(),
        NotLeaderException.class.getName(),
        Priorities.USER + 1000,
        true);
  }

  /** Whatever would be passed over silently is refused. */
  @BuildStep
  void refuseUselessLeaderOnly(
      ValidationPhaseBuildItem validation,
      CombinedIndexBuildItem index,
      CustomScopeAnnotationsBuildItem scopes,
      BuildProducer<ValidationErrorBuildItem> errors) {
    // Also those that nobody uses yet.
    Set<BeanInfo> beans =
        new HashSet<>(validation.getContext().removedBeans().classBeans().collect());
    beans.addAll(validation.getContext().beans().classBeans().collect());
    new LeaderOnlyUses(index.getIndex(), beans, scopes::isScopeDeclaredOn)
        .problems()
        .forEach(
            problem ->
                errors.produce(new ValidationErrorBuildItem(new IllegalStateException(problem))));
  }

  @BuildStep(onlyIf = IsLocalDevelopment.class)
  void devUi(
      BuildProducer<CardPageBuildItem> cards, BuildProducer<JsonRPCProvidersBuildItem> providers) {
    CardPageBuildItem card = new CardPageBuildItem();
    card.addPage(
        Page.externalPageBuilder("This node")
            .icon("font-awesome-solid:crown")
            .dynamicLabelJsonRPCMethodName("role")
            .dynamicUrlJsonRPCMethodName("statusUrl")
            .isJsonContent());
    card.addPage(
        Page.externalPageBuilder("Dashboard")
            .icon("font-awesome-solid:eye")
            .dynamicUrlJsonRPCMethodName("dashboardUrl")
            .doNotEmbed());
    cards.produce(card);
    providers.produce(new JsonRPCProvidersBuildItem(DevUiState.class));
  }
}
