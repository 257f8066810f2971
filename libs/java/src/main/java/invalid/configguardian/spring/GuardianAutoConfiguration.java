package invalid.configguardian.spring;

import invalid.configguardian.Guardian;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.http.server.reactive.HttpHandlerDecoratorFactory;

/** Counts the application's work, and extends Actuator, if {@code guardian:} was imported. */
@AutoConfiguration
@ConditionalOnBean(value = GuardianLifecycle.class, search = SearchStrategy.CURRENT)
class GuardianAutoConfiguration {
  @Bean
  ScheduledTaskCounter configGuardianScheduledTaskCounter(GuardianLifecycle lifecycle) {
    return new ScheduledTaskCounter(guardianOf(lifecycle));
  }

  @Bean
  CallCounter configGuardianCallCounter(GuardianLifecycle lifecycle) {
    return new CallCounter(guardianOf(lifecycle));
  }

  /** The application may have further clients as beans. */
  private static Guardian guardianOf(GuardianLifecycle lifecycle) {
    return lifecycle.connection().guardian();
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
  static class Servlet {
    @Bean
    CountingFilter configGuardianFilter(GuardianLifecycle lifecycle, Environment environment) {
      return new CountingFilter(new RequestCounter(guardianOf(lifecycle), environment));
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
  static class Reactive {
    @Bean
    HttpHandlerDecoratorFactory configGuardianHttpHandlerDecorator(
        GuardianLifecycle lifecycle, Environment environment) {
      RequestCounter counter = new RequestCounter(guardianOf(lifecycle), environment);
      return handler -> new CountingHttpHandler(handler, counter);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(InfoContributor.class)
  static class Actuator {
    @Bean
    InfoContributor configGuardianInfoContributor(GuardianLifecycle lifecycle) {
      return new GuardianInfoContributor(lifecycle);
    }

    @Bean
    SanitizingFunction configGuardianSanitizingFunction(GuardianLifecycle lifecycle) {
      return new ValueSanitizer(new ConfigValueMatcher(lifecycle.connection()));
    }
  }
}
