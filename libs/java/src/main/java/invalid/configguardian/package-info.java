/**
 * Typed configs from Config Guardian, which update live and outlast outages. Start with {@link
 * invalid.configguardian.Guardian}.
 */
@NullMarked
package invalid.configguardian;

import org.jspecify.annotations.NullMarked;
