// Confirms a write that repeats a halted rollout. The server reports such writes. `cg` applies the same rule itself only
// if the server cannot, or if git shows that the write includes the commits of a withdrawn change request.
import type { MaybeJson, HaltedConfig, ContentWrite, Warning } from '@config-guardian/values';
import { isRepeat, createWarning, ignoresAnotherSignal } from '@config-guardian/values';
import type { Api } from '../../../api/api';
import { ApiError } from '../../../api/api-error';
import type { ApiSchemas } from '../../../api/api-schemas';
import { confirmRisks, formatWarning } from '../../shared/risky-changes';
import { configUrlPath, findConfig } from '../../shared/stored-config';
import type { ChangeOptions } from '../change-options';
import type { ChangeRequestDetails } from '../change-request';
import { warnAboutFailedCheck } from '../failed-checks';
import type { RolloutContext } from './follow-rollout';
import { applyChanges } from './apply-changes';
import { type Rollout, type RolloutSummary, listNames, rolloutId } from './rollout';

type DryRunItem = ApiSchemas['DryRunItemDto'];
type ConfigName = Pick<DryRunItem, 'projectId' | 'key'>;

/** A write, described by its contents if the command has them, and otherwise by the diff of a preview. */
export interface PlannedWrite extends ConfigName, Pick<DryRunItem, 'previousVersion' | 'springWarnings'> {
  readonly changes?: DryRunItem['changes'];
  readonly contents?: Pick<ContentWrite, 'before' | 'after'>;
}

/** A `not-checked` warning has a `requestId` if the write could not be compared with that halted change. */
export const isAboutRepeat = ({ code, requestId }: Warning): boolean =>
  code === 'halted-change-repeated' || (code === 'not-checked' && requestId !== undefined);

/** Call this before opening a change request, because that may withdraw the halted one. */
export async function confirmRepeats(
  context: RolloutContext,
  warnings: readonly Warning[],
  options: ChangeOptions,
): Promise<void> {
  const lines: string[] = [];
  for (const warning of warnings.filter(isAboutRepeat))
    lines.push(...(await describeRepeat(context, warning, options).catch(() => [formatWarning(warning)])));
  await confirmRisks(lines, options, 'Repeat the halted change?');
}

/** Adds the reason for the halt and the next steps. The dry run does not know --ignore, so that is applied here. */
async function describeRepeat(
  { api, targetFlags }: RolloutContext,
  warning: Warning,
  { ignore = [] }: ChangeOptions,
): Promise<readonly string[]> {
  const request = await api.get<ChangeRequestDetails>(`/v1/requests/${warning.requestId}`);
  if (ignoresAnotherSignal(ignore, request.ignore ?? [])) return [];
  const rollout = await api.get<Rollout>(`/v1/rollouts/${request.id}`);
  const canRestart = request.state === 'approved' && !request.isBehind;
  return [
    formatWarning(warning),
    `Why it halted: ${rollout.reason}`,
    `Fix or revert that change to ${listNames(rollout.keys)}.`,
    ...(canRestart ? [`To try it again in stages, run: cg rollout start ${rolloutId(rollout)}${targetFlags}`] : []),
  ];
}

/** Compares the writes with the halted rollouts, or only with the rollout of `withdrawnRequest`. */
export async function findRepeats(
  context: RolloutContext,
  writes: readonly PlannedWrite[],
  options: ChangeOptions,
  withdrawnRequest?: ChangeRequestDetails,
): Promise<readonly Warning[]> {
  if (writes.length === 0) return [];
  const { api } = context;
  const warnings: Warning[] = [];
  try {
    const rollouts = withdrawnRequest
      ? await findHaltBeforeWithdrawal(api, withdrawnRequest)
      : await listHalted(api, writes);
    for (const rollout of rollouts) warnings.push(...(await findRepeat(api, rollout, writes)));
  } catch (error) {
    warnAboutFailedCheck(context, 'halted rollouts', options)(error);
  }
  return warnings;
}

/** The server omits the rollouts of change requests that were since edited or withdrawn. */
async function listHalted(api: Api, writes: readonly PlannedWrite[]): Promise<readonly RolloutSummary[]> {
  const projectIds = [...new Set(writes.map((write) => write.projectId))];
  // The server can filter by only one project.
  const query = { only: 'unfinished', projectId: projectIds.length === 1 ? projectIds[0] : undefined };
  const rollouts = await api.list<RolloutSummary>('/v1/rollouts', query);
  return rollouts.filter(({ state }) => state === 'halted');
}

/**
 * Returns the rollout of a withdrawn change request, if its latest content had already been halted for another reason.
 */
async function findHaltBeforeWithdrawal(api: Api, request: ChangeRequestDetails): Promise<readonly Rollout[]> {
  if (!request.stages) return [];
  const rollout = await api.get<Rollout>(`/v1/rollouts/${request.id}`).catch((error: unknown) => {
    if (error instanceof ApiError && error.status === 404) return undefined;
    throw error;
  });
  const halt = rollout?.events.findLast(({ type }) => type === 'halted');
  if (!rollout || !halt) return [];
  // Withdrawing a running rollout halts it at the same log index. Such a halt does not mean that the change is harmful.
  const isHaltedByWithdrawal = request.events.some(({ type, index }) => type === 'withdrawn' && index === halt.index);
  const isEditedSince = request.events.some(({ type, index }) => type === 'edited' && index >= halt.index);
  return isHaltedByWithdrawal || isEditedSince ? [] : [rollout];
}

async function findRepeat(
  api: Api,
  rollout: RolloutSummary,
  allWrites: readonly PlannedWrite[],
): Promise<readonly Warning[]> {
  const writes = allWrites.filter(
    ({ projectId, key }) => projectId === rollout.projectId && rollout.keys.includes(key),
  );
  if (writes.length === 0) return [];
  const request = await api.get<ChangeRequestDetails>(`/v1/requests/${rollout.requestId}`);
  // A rotation changes no content, so no write of a config repeats it.
  if (request.rotation) return [];
  const subject = `the rollout ${rolloutId(rollout)} (${rollout.title}), which was halted`;
  const isDiffTruncated = writes.some(({ changes }) => changes?.some(({ isCut }) => isCut));
  if (isDiffTruncated || request.items.some(({ contentRemoved }) => contentRemoved))
    return [
      createWarning('not-checked', rollout, `A value is too large or no longer stored, so this may repeat ${subject}.`),
    ];
  if (!isRepeat(await readConfigs(api, request, writes))) return [];
  return [createWarning('halted-change-repeated', rollout, `This repeats ${subject}.`)];
}

/**
 * Reads every config of the halted change request. For one that is not written now, `before` and `after` are the same.
 */
async function readConfigs(
  api: Api,
  { items }: ChangeRequestDetails,
  writes: readonly PlannedWrite[],
): Promise<readonly HaltedConfig[]> {
  const configs: HaltedConfig[] = [];
  for (const item of items) {
    const write = writes.find(({ key }) => key === item.key);
    const original = await readVersion(api, item, item.expectedVersion);
    const before = write
      ? await readVersion(api, item, write.previousVersion)
      : (await findConfig(api, { id: item.projectId }, item.key))?.content;
    const after = write?.contents ? write.contents.after : applyChanges(before, write?.changes ?? []);
    configs.push({ original, candidate: item.content, before, after });
  }
  return configs;
}

async function readVersion(api: Api, { projectId, key }: ConfigName, version: number | null): Promise<MaybeJson> {
  if (version === null) return undefined;
  const path = `${configUrlPath({ id: projectId }, key)}/revisions/${version}`;
  return (await api.get<ApiSchemas['RevisionDto']>(path)).content;
}
