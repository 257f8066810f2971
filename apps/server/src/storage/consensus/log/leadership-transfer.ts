import { LogError, type ReplicatedLog } from '@config-guardian/raft-node';

/**
 * Transfers leadership to the specified voter, or to the most up-to-date one if `to` is null. If no voter takes over in
 * time, logs a warning and returns false, and this node stays leader.
 */
export async function tryTransferLeadership(
  log: Pick<ReplicatedLog<unknown>, 'transferLeadership'>,
  { to, timeoutMs }: { readonly to: string | null; readonly timeoutMs: number },
  logger: { warn(text: string): void },
): Promise<boolean> {
  try {
    await log.transferLeadership(to, { deadlineMs: performance.now() + timeoutMs });
    return true;
  } catch (error) {
    if (!(error instanceof LogError)) throw error;
    logger.warn(`leadership transfer failed: ${error.message}`);
    return false;
  }
}
