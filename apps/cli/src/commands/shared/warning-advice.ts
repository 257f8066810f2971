// The server's warnings are written for all clients. This adds the next steps for users of `cg`.
import type { Api } from '../../api/api';
import type { ApiSchemas } from '../../api/api-schemas';
import { quoteForShell } from '../../terminal/shell-quoting';
import type { Finding } from './risky-changes';

export const describeSecretRemedy = (name: string, targetFlags: string): string =>
  `cg secret undo reverses only its latest rotation. To set a value, run: cg secret set ${quoteForShell(name)}${targetFlags}`;

export async function findAdvice(
  api: () => Api,
  targetFlags: string,
  { code, secret, requestId }: Finding,
): Promise<readonly string[]> {
  if (code === 'secret-replaced' && secret !== undefined)
    return [`To rotate the secret instead, run: cg secret set ${quoteForShell(secret)}${targetFlags}`];
  if (code === 'secret-rotated-since' && secret !== undefined) return [describeSecretRemedy(secret, targetFlags)];
  if (code === 'expiry-changed' && requestId !== undefined)
    return [`Wait for that expiry, or first run: cg requests expire ${requestId.slice(0, 8)}`];
  // The warning is complete without the reason, so a failed lookup must not fail the command.
  if (code === 'halted-change-repeated' && requestId !== undefined)
    return explainHalt(api(), targetFlags, requestId).catch(() => []);
  return [];
}

async function explainHalt(api: Api, targetFlags: string, requestId: string): Promise<readonly string[]> {
  const { state, isBehind } = await api.get<ApiSchemas['RequestDto']>(`/v1/requests/${requestId}`);
  const { reason } = await api.get<ApiSchemas['RolloutDto']>(`/v1/rollouts/${requestId}`);
  const restart = `To try it again in stages, run: cg rollout start ${requestId.slice(0, 8)}${targetFlags}`;
  const canRestart = state === 'approved' && !isBehind;
  return [`Why it halted: ${reason}`, 'Fix or revert that change.', ...(canRestart ? [restart] : [])];
}
