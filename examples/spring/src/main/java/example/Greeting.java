package example;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.NotBlank;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.validation.annotation.Validated;

/** The greeting's properties. The delay and the failures let you try a bad change. */
@Validated
@ConfigurationProperties("greeting")
public record Greeting(@NotBlank String text, int delayMs, @Max(100) int failPercent) {}
