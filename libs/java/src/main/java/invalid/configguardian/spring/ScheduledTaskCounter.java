package invalid.configguardian.spring;

import invalid.configguardian.Guardian;
import invalid.configguardian.Job;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import java.lang.reflect.Method;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.support.ScheduledTaskObservationContext;
import org.springframework.util.ClassUtils;

/** Counts the runs of each {@code @Scheduled} method. */
record ScheduledTaskCounter(Guardian guardian)
    implements ObservationHandler<ScheduledTaskObservationContext>, SchedulingConfigurer {
  private static final int MAX_NAME_LENGTH = 64;

  /** Actuator's registry has this handler too, whether it is set before or after this one. */
  @Override
  public void configureTasks(ScheduledTaskRegistrar registrar) {
    if (registrar.getObservationRegistry() == null) {
      ObservationRegistry registry = ObservationRegistry.create();
      registry.observationConfig().observationHandler(this);
      registrar.setObservationRegistry(registry);
    }
  }

  @Override
  public boolean supportsContext(Observation.Context context) {
    return context instanceof ScheduledTaskObservationContext;
  }

  @Override
  public void onStart(ScheduledTaskObservationContext context) {
    if (returnsBeforeItsWork(context)) {
      return;
    }
    String type = ClassUtils.getUserClass(context.getTargetClass()).getSimpleName();
    String name = type + "." + context.getMethod().getName();
    int start = Math.max(0, name.length() - MAX_NAME_LENGTH);
    context.put(Job.class, guardian.beginJob(name.substring(start)));
  }

  /** The scheduler sees only that such a method has handed its work to another thread. */
  private static boolean returnsBeforeItsWork(ScheduledTaskObservationContext context) {
    Method method = context.getMethod();
    return AnnotatedElementUtils.hasAnnotation(method, Async.class)
        || AnnotatedElementUtils.hasAnnotation(context.getTargetClass(), Async.class)
        || Future.class.isAssignableFrom(method.getReturnType())
        || CompletionStage.class.isAssignableFrom(method.getReturnType());
  }

  @Override
  public void onStop(ScheduledTaskObservationContext context) {
    Job job = context.get(Job.class);
    if (job != null) {
      job.end(context.getError() == null);
    }
  }
}
