package invalid.configguardian.spring;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.springframework.aop.TargetSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.util.ReflectionUtils;

/** Forwards each call of a JavaBean to its current instance. */
final class PropertiesProxy implements TargetSource, MethodInterceptor {
  private final PropertiesBean bean;
  private final ReadTracker tracker;

  private PropertiesProxy(PropertiesBean bean, ReadTracker tracker) {
    this.bean = bean;
    this.tracker = tracker;
  }

  static Object create(PropertiesBean bean, ReadTracker tracker) {
    PropertiesProxy proxy = new PropertiesProxy(bean, tracker);
    ProxyFactory factory = new ProxyFactory();
    factory.setTargetSource(proxy);
    factory.addAdvice(proxy);
    factory.setProxyTargetClass(true);
    // Otherwise Spring Cloud's refresh unwraps the proxy, and detaches the bean from it.
    factory.setOpaque(true);
    Object instance = factory.getProxy(bean.properties().type().getClassLoader());
    copyFields(bean, instance);
    return instance;
  }

  /** An enclosing class or a serializer can read private fields, and must not find them empty. */
  static void copyFields(PropertiesBean bean, Object proxy) {
    ReflectionUtils.doWithFields(
        bean.properties().type(),
        field -> field.set(proxy, field.get(bean.current())),
        field -> !Modifier.isStatic(field.getModifiers()) && field.trySetAccessible());
  }

  private static boolean mayModify(Method method) {
    return method.getParameterCount() > 0
        && (method.getReturnType() == void.class || method.getName().startsWith("set"));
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
    if (mayModify(call.getMethod())) {
      // Spring Cloud's refresh resets the bean and binds it again, although it is current.
      if (Callers.isInspector() && call.getMethod().getReturnType() == void.class) {
        return null;
      }
      bean.markModified();
    } else {
      tracker.onRead();
    }
    // The call's own target was chosen before the read was recorded, so it may be outdated.
    return AopUtils.invokeJoinpointUsingReflection(
        bean.current(), call.getMethod(), call.getArguments());
  }
}
