package invalid.configguardian.spring;

import invalid.configguardian.Guardian;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.server.reactive.HttpHandlerDecoratorFactory;
import org.springframework.util.ClassUtils;

/** Counts the application's work, and extends Actuator, if {@code guardian:} was imported. */
@AutoConfiguration
@ConditionalOnBean(value = GuardianLifecycle.class, search = SearchStrategy.CURRENT)
class GuardianAutoConfiguration {
  private static final String ENDPOINTS_CLASS =
      "org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints";

  @Bean
  @ConditionalOnProperty(name = "cg.count.scheduled", matchIfMissing = true)
  ScheduledTaskCounter configGuardianScheduledTaskCounter(GuardianLifecycle lifecycle) {
    return new ScheduledTaskCounter(guardianOf(lifecycle));
  }

  @Bean
  @ConditionalOnProperty(name = "cg.count.calls", matchIfMissing = true)
  CallCounter configGuardianCallCounter(GuardianLifecycle lifecycle) {
    return new CallCounter(guardianOf(lifecycle));
  }

  /** The application may have further clients as beans. */
  private static Guardian guardianOf(GuardianLifecycle lifecycle) {
    return lifecycle.configs().guardian();
  }

  private static RequestCounter startCountingRequests(
      GuardianLifecycle lifecycle, ApplicationContext context) {
    Guardian guardian = guardianOf(lifecycle);
    guardian.expectRequests();
    boolean hasActuator = ClassUtils.isPresent(ENDPOINTS_CLASS, context.getClassLoader());
    return new RequestCounter(
        guardian,
        context.getEnvironment(),
        () -> hasActuator ? Actuator.endpointPaths(context) : List.of());
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
  @ConditionalOnProperty(name = "cg.count.requests", matchIfMissing = true)
  static class Servlet {
    @Bean
    CountingFilter configGuardianFilter(GuardianLifecycle lifecycle, ApplicationContext context) {
      return new CountingFilter(startCountingRequests(lifecycle, context));
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
  @ConditionalOnProperty(name = "cg.count.requests", matchIfMissing = true)
  static class Reactive {
    @Bean
    HttpHandlerDecoratorFactory configGuardianHttpHandlerDecorator(
        GuardianLifecycle lifecycle, ApplicationContext context) {
      RequestCounter counter = startCountingRequests(lifecycle, context);
      return handler -> new CountingHttpHandler(handler, counter);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(InfoContributor.class)
  static class Actuator {
    static List<String> endpointPaths(ApplicationContext context) {
      List<String> paths = new ArrayList<>();
      for (PathMappedEndpoints endpoints : context.getBeanProvider(PathMappedEndpoints.class)) {
        paths.addAll(endpoints.getAllPaths());
      }
      return paths;
    }

    @Bean
    InfoContributor configGuardianInfoContributor(GuardianLifecycle lifecycle) {
      return new GuardianInfoContributor(lifecycle);
    }

    @Bean
    SanitizingFunction configGuardianSanitizingFunction(GuardianLifecycle lifecycle) {
      return new ValueSanitizer(new ConfigValueMatcher(lifecycle.configs()));
    }
  }
}
