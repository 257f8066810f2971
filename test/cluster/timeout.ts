/**
 * The timeout for detecting a hang. It is generous, because other load on the machine can slow a cluster down tenfold.
 */
export const hangTimeoutMs = 300_000;
