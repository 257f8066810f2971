// Halting a rollout does not remove the harmful values from where they came from: git, the base project or a script.
// The next write from there would publish them, so `cg` compares its writes with the halted rollouts first.
import type { MaybeJson } from '@config-guardian/values';
import type { Api } from '../../../api/api';
import { ApiError } from '../../../api/api-error';
import type { ApiSchemas } from '../../../api/api-schemas';
import { confirmRisks } from '../../shared/risky-changes';
import { configUrlPath, findConfig } from '../../shared/stored-config';
import type { ChangeOptions } from '../change-options';
import type { ChangeRequestDetails } from '../change-request';
import { ignoreUnsupported, warnAboutFailedCheck } from '../failed-checks';
import type { RolloutContext } from './follow-rollout';
import { type HaltedConfig, applyChanges, isRepeat } from './repeat.rules';
import { type Rollout, type RolloutSummary, listNames, rolloutId } from './rollout';

type DryRunItem = ApiSchemas['DryRunItemDto'];
type ConfigName = Pick<DryRunItem, 'projectId' | 'key'>;
type Write = ConfigName & Pick<DryRunItem, 'previousVersion'> & Partial<Pick<DryRunItem, 'changes'>>;

/**
 * Warns and asks for confirmation if the writes repeat the change of a halted rollout. Call it before opening a change
 * request, because that may withdraw the halted one, whose rollout the server then no longer lists.
 *
 * `earlierRequest` is the change request that an earlier `cg apply` opened for commits that these writes include. It is
 * checked even if it was withdrawn, because a withdrawal does not revert those commits.
 */
export async function confirmRepeats(
  context: RolloutContext,
  writes: readonly Write[],
  options: ChangeOptions,
  earlierRequest?: ChangeRequestDetails,
): Promise<void> {
  if (writes.length === 0) return;
  const warnings: string[] = [];
  try {
    const rollouts = await listHalted(context.api, writes);
    const withdrawn = earlierRequest && (await findHaltBeforeWithdrawal(context.api, earlierRequest));
    for (const rollout of withdrawn ? [...rollouts, withdrawn] : rollouts)
      warnings.push(...(await describeRepeat(context, rollout, writes, options)));
  } catch (error) {
    warnAboutFailedCheck(context, 'halted rollouts', options)(error);
  }
  await confirmRisks(warnings, options, 'Repeat the halted change?');
}

/** The server omits the rollouts of change requests that were since edited or withdrawn. */
async function listHalted(api: Api, writes: readonly Write[]): Promise<readonly RolloutSummary[]> {
  const projectIds = [...new Set(writes.map((write) => write.projectId))];
  // The server can filter by only one project.
  const query = { only: 'unfinished', projectId: projectIds.length === 1 ? projectIds[0] : undefined };
  const rollouts = await api.list<RolloutSummary>('/v1/rollouts', query).catch(ignoreUnsupported);
  return rollouts?.filter(({ state }) => state === 'halted') ?? [];
}

/**
 * Returns the rollout of a withdrawn change request, if its latest content had already been halted for another reason.
 */
async function findHaltBeforeWithdrawal(api: Api, request: ChangeRequestDetails): Promise<Rollout | undefined> {
  if (request.state !== 'withdrawn' || !request.stages) return undefined;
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

async function describeRepeat(
  { api, targetFlags }: RolloutContext,
  rollout: RolloutSummary,
  allWrites: readonly Write[],
  options: ChangeOptions,
): Promise<readonly string[]> {
  const writes = allWrites.filter(
    ({ projectId, key }) => projectId === rollout.projectId && rollout.keys.includes(key),
  );
  if (writes.length === 0) return [];
  const request = await api.get<ChangeRequestDetails>(`/v1/requests/${rollout.requestId}`);
  // A rotation changes no content, so no write of a config repeats it.
  if (request.rotation) return [];
  const ignoredBefore = new Set<string>(request.ignore);
  const ignoresAnotherSignal = options.ignore?.some((signal) => !ignoredBefore.has(signal));
  // After a halt, cg suggests a retry with --ignore if the effect on a signal was intended. That retry needs no
  // warning.
  if (ignoresAnotherSignal) return [];

  const id = rolloutId(rollout);
  const subject = `the rollout ${id} (${rollout.title}), which was halted: ${rollout.reason}`;
  const isDiffTruncated = writes.some(({ changes }) => changes?.some(({ isCut }) => isCut));
  if (isDiffTruncated || request.items.some(({ contentRemoved }) => contentRemoved))
    return [`Warning: A value is too large or no longer stored, so cg cannot check whether this repeats ${subject}`];
  if (!isRepeat(await readConfigs(api, request, writes))) return [];
  const { state, isBehind: isOutdated } = request;
  const canRestart = state === 'approved' && !isOutdated;
  return [
    `Warning: This repeats ${subject}`,
    `Fix or revert that change to ${listNames(rollout.keys)}.`,
    ...(canRestart ? [`To try it again in stages, run: cg rollout start ${id}${targetFlags}`] : []),
  ];
}

/**
 * Reads every config of the halted change request. For one that is not written now, `before` and `after` are the same.
 */
async function readConfigs(
  api: Api,
  { items }: ChangeRequestDetails,
  writes: readonly Write[],
): Promise<readonly HaltedConfig[]> {
  const configs: HaltedConfig[] = [];
  for (const item of items) {
    const write = writes.find(({ key }) => key === item.key);
    const original = await readVersion(api, item, item.expectedVersion);
    const before = write
      ? await readVersion(api, item, write.previousVersion)
      : (await findConfig(api, { id: item.projectId }, item.key))?.content;
    configs.push({ original, candidate: item.content, before, after: applyChanges(before, write?.changes ?? []) });
  }
  return configs;
}

async function readVersion(api: Api, { projectId, key }: ConfigName, version: number | null): Promise<MaybeJson> {
  if (version === null) return undefined;
  const path = `${configUrlPath({ id: projectId }, key)}/revisions/${version}`;
  return (await api.get<ApiSchemas['RevisionDto']>(path)).content;
}
