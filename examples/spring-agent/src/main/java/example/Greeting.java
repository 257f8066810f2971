package example;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.stereotype.Component;

/** Each refresh creates this bean again, so a removed property returns to its default. */
@Component
@RefreshScope
@ConfigurationProperties
public class Greeting {
  private String text;
  // These two let you try a bad change.
  private int delayMs;
  private int failPercent;

  public String getText() {
    return text;
  }

  public void setText(String text) {
    this.text = text;
  }

  public int getDelayMs() {
    return delayMs;
  }

  public void setDelayMs(int delayMs) {
    this.delayMs = delayMs;
  }

  public int getFailPercent() {
    return failPercent;
  }

  public void setFailPercent(int failPercent) {
    this.failPercent = failPercent;
  }
}
