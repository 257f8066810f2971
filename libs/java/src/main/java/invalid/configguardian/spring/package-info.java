/**
 * The Spring Boot starter. Applications use it through {@code spring.config.import=guardian:} and
 * {@link invalid.configguardian.Live}, so no class here is API.
 *
 * <ol>
 *   <li>{@code GuardianConfigDataResolver} connects, and selects the configs that become property
 *       sources.
 *   <li>{@code PropertyReads} records who reads each property. A read that no {@code
 *       PropertyBinding} accounts for means that the property needs a restart.
 *   <li>{@code ChangeApplier} lets each affected binding try a change in a {@code Sandbox}, and
 *       commits only if all succeed. A binding replaces only values that {@code BeanComparison}
 *       shows to come from the properties.
 *   <li>{@code ConfigUsage} tells the nodes which configs are in use, and which wait for a restart.
 * </ol>
 */
package invalid.configguardian.spring;
