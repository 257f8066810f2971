package invalid.configguardian.spring;

import java.lang.reflect.Modifier;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.springframework.aop.TargetSource;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.util.ReflectionUtils;

/** Forwards each call of a JavaBean to its current instance. Any thread may call it. */
final class PropertiesProxy implements TargetSource, MethodInterceptor {
  private final PropertiesBean bean;
  private final ReadTracker tracker;

  private PropertiesProxy(PropertiesBean bean, ReadTracker tracker) {
    this.bean = bean;
    this.tracker = tracker;
  }

  /** Creates the proxy that stands in for {@code replaced}, and takes over any advice from it. */
  static Object create(PropertiesBean bean, ReadTracker tracker, Object replaced) {
    PropertiesProxy proxy = new PropertiesProxy(bean, tracker);
    ProxyFactory factory = new ProxyFactory();
    factory.setTargetSource(proxy);
    if (replaced instanceof Advised advised) {
      factory.addAdvisors(advised.getAdvisors());
      factory.setExposeProxy(advised.isExposeProxy());
    }
    factory.addAdvice(proxy);
    factory.setProxyTargetClass(true);
    // Otherwise Jackson serializes the getters of Advised.
    factory.setOpaque(true);
    Object instance = factory.getProxy(bean.properties().type().getClassLoader());
    copyFields(bean, instance);
    return instance;
  }

  /** An enclosing class or a serializer can read private fields, and must not find them empty. */
  private static void copyFields(PropertiesBean bean, Object proxy) {
    ReflectionUtils.doWithFields(
        bean.properties().type(),
        field -> field.set(proxy, field.get(bean.current())),
        field -> !Modifier.isStatic(field.getModifiers()) && field.trySetAccessible());
  }

  @Override
  public Class<?> getTargetClass() {
    return bean.properties().type();
  }

  @Override
  public Object getTarget() {
    return bean.current();
  }

  @Override
  public Object invoke(MethodInvocation call) throws Throwable {
    tracker.onRead();
    // The call's own target was chosen before the read was recorded, so it may be outdated.
    return AopUtils.invokeJoinpointUsingReflection(
        bean.current(), call.getMethod(), call.getArguments());
  }
}
