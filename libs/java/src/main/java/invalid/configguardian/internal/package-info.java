/** Code that the SDK shares with its Spring Boot starter. It may change in any release. */
package invalid.configguardian.internal;
