/**
 * Typed configs from Config Guardian, which update live and outlast outages. Start with {@link
 * invalid.configguardian.Guardian}.
 */
package invalid.configguardian;
