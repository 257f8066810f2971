import type { ApiSchemas } from '../../api/api-schemas';
import { showOnce } from '../shared/new-secret';
import type { Output } from '../shared/output';
import type { Project } from '../../api/find-project';

interface KeyContext {
  readonly id: Project['id'];
  /** `shop`, or `shop/production`. */
  readonly projectLabel: string;
  /** How long the previous key stays valid. */
  readonly graceSeconds?: number | undefined;
  /** Whether the previous key was revoked even though it was in use. */
  readonly yes?: true | undefined;
}

/**
 * Prints a new API key. If the first response was lost, the response to the retry does not contain the key, so this
 * explains how to get another one.
 */
export function showKey(
  out: Output,
  response: ApiSchemas['CreatedProjectDto'] | ApiSchemas['RegeneratedApiKeyDto'],
  { id, projectLabel, graceSeconds, yes }: KeyContext,
): Promise<void> {
  // Repeat the grace period in the hint: without it, rotating again would also revoke the key that services still use.
  const rotationFlags = graceSeconds === undefined ? (yes ? ' --yes' : '') : ` --grace ${graceSeconds}s`;
  return showOnce(out, response, {
    secret: response.apiKey,
    name: `the API key of ${projectLabel}`,
    recoveryHint: `To generate another one, run: cg project new-key ${id}${rotationFlags}`,
  });
}
