/** A smaller lead is gone within ten minutes, and users choose times by the minute. */
const maxHarmlessLeadMs = 60_000;

function formatLead(aheadMs: number): string {
  const minutes = aheadMs / 60_000;
  if (minutes < 2) return `${Math.round(aheadMs / 1_000)} seconds`;
  if (minutes < 120) return `${Math.round(minutes)} minutes`;
  const hours = minutes / 60;
  return hours < 48 ? `${Math.round(hours)} hours` : `${Math.round(hours / 24)} days`;
}

/** Returns a warning if log time is so far ahead of this machine's clock that users will notice. */
export const describeLogTimeLead = (aheadMs: number): string | undefined =>
  aheadMs > maxHarmlessLeadMs
    ? `Log time, which decides schedules and expiries, is ${formatLead(aheadMs)} ahead of this node's clock, because a clock is or was wrong. See ConfigGuardianLogTimeAhead in the runbook.`
    : undefined;
