import { showOnce } from '../command-line/new-secret';
import type { Output } from '../command-line/output';
import type { Project } from './find-project';

export interface WithKey {
  /** Absent in the response to a retried request. */
  readonly apiKey?: string;
}

interface KeyOf {
  readonly id: Project['id'];
  /** `shop`, or `shop/production`. */
  readonly place: string;
  /** How long the previous key stays valid. */
  readonly graceSeconds?: number | undefined;
  /** Whether the previous key was revoked even though it was in use. */
  readonly yes?: true | undefined;
}

/** Prints a new API key, or explains how to get another one if it was lost. */
export function showKey(out: Output, made: WithKey, { id, place, graceSeconds, yes }: KeyOf): Promise<void> {
  // Repeat the grace period in the hint: without it, rotating again would also revoke the key that services still use.
  const grace = graceSeconds === undefined ? (yes ? ' --yes' : '') : ` --grace ${graceSeconds}s`;
  return showOnce(out, made, {
    secret: made.apiKey,
    name: `the API key of ${place}`,
    otherwise: `To generate another one, run: cg project new-key ${id}${grace}`,
  });
}
