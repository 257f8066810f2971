// The server forgets a halted rollout when its change request is withdrawn. If git shows that an apply still includes
// the commits of that change request, `cg` applies the server's rule for repeats to it.
import { type HaltedConfig, type MaybeJson, ignoresAnotherSignal, isRepeat } from '@config-guardian/values';
import type { Api } from '../../../api/api';
import { ApiError } from '../../../api/api-error';
import type { ApiSchemas } from '../../../api/api-schemas';
import type { ChangeRequestDetails } from '../../change-requests/change-request';
import { type Rollout, rolloutId } from '../../rollouts/rollout';
import type { RolloutOptions } from '../../rollouts/rollout-options';
import { type Finding, createRisk } from '../../shared/risky-changes';
import { configUrlPath, findConfig } from '../../shared/stored-config';
import { type Step, keyOf } from '../plan/plan';

export async function findRepeatOfWithdrawn(
  api: Api,
  request: ChangeRequestDetails,
  steps: readonly Step[],
  { ignore = [] }: RolloutOptions,
): Promise<readonly Finding[]> {
  const isWritten = request.items.some(({ key }) => steps.some((step) => keyOf(step) === key));
  if (!isWritten || ignoresAnotherSignal(ignore, request.ignore ?? [])) return [];
  const rollout = await findHaltBeforeWithdrawal(api, request);
  if (!rollout) return [];
  const subject = `the rollout ${rolloutId(rollout)} (${rollout.title}), which was halted`;
  if (request.items.some(({ contentRemoved }) => contentRemoved))
    return [createRisk('not-checked', `A value is no longer stored, so this may repeat ${subject}.`)];
  if (!isRepeat(await readConfigs(api, request, steps))) return [];
  return [{ ...createRisk('halted-change-repeated', `This repeats ${subject}.`), requestId: request.id }];
}

/** Returns the rollout of a withdrawn change request, if its latest content had already been halted for another reason. */
async function findHaltBeforeWithdrawal(api: Api, request: ChangeRequestDetails): Promise<Rollout | undefined> {
  if (!request.stages) return undefined;
  const rollout = await api.get<Rollout>(`/v1/rollouts/${request.id}`).catch((error: unknown) => {
    if (error instanceof ApiError && error.status === 404) return undefined;
    throw error;
  });
  const halt = rollout?.events.findLast(({ type }) => type === 'halted');
  if (!halt) return undefined;
  // Withdrawing a running rollout halts it at the same log index. Such a halt does not mean that the change is harmful.
  const isHaltedByWithdrawal = request.events.some(({ type, index }) => type === 'withdrawn' && index === halt.index);
  const isEditedSince = request.events.some(({ type, index }) => type === 'edited' && index >= halt.index);
  return isHaltedByWithdrawal || isEditedSince ? undefined : rollout;
}

/** Reads every config of the change request. For one that is not written now, `before` and `after` are the same. */
async function readConfigs(
  api: Api,
  { items }: ChangeRequestDetails,
  steps: readonly Step[],
): Promise<readonly HaltedConfig[]> {
  const configs: HaltedConfig[] = [];
  for (const item of items) {
    const before = (await findConfig(api, { id: item.projectId }, item.key))?.content;
    const step = steps.find((each) => keyOf(each) === item.key);
    const after = step ? contentAfter(step) : before;
    configs.push({ original: await readOriginal(api, item), candidate: item.content, before, after });
  }
  return configs;
}

const contentAfter = (step: Step): MaybeJson => (step.kind === 'delete' ? undefined : step.local.value);

async function readOriginal(api: Api, item: ApiSchemas['RequestItemDto']): Promise<MaybeJson> {
  if (item.expectedVersion === null) return undefined;
  const path = `${configUrlPath({ id: item.projectId }, item.key)}/revisions/${item.expectedVersion}`;
  return (await api.get<ApiSchemas['RevisionDto']>(path)).content;
}
