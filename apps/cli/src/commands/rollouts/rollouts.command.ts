import type { Command } from 'commander';
import { ApiError } from '../../api/api-error';
import { type ChangeRequestDetails, shortId } from '../change-requests/change-request';
import { requireUpToDate } from '../change-requests/decide-request.commands';
import { findRequest } from '../change-requests/find-request';
import { fetchProjectLabels } from '../change-requests/requests.command';
import { formatTime } from '../../terminal/time-arguments';
import {
  type Context,
  defineCommand,
  defineGroup,
  noteOption,
  parsePositiveInteger,
  withContext,
} from '../shared/command';
import { abortCommand } from '../../terminal/command-error';
import type { Examples } from '../../terminal/examples';
import { findProject, type Project, qualifiedName } from '../../api/find-project';
import { loadUserNames } from '../shared/user-names';
import { awaitChangeRequest, describeFollowHint, followRollout, hasStarted, withExitNotice } from './follow-rollout';
import { findLinkedRollout, listWithShared } from './linked-rollouts';
import { describeEnd, describeRollout, type Rollout, rolloutId } from './rollout';
import { detachOption, type RolloutOptions, unstagedOption } from './rollout-options';
import { warnAboutRollout } from './rollout-warnings';
import { reportStarted, showDiff, startRollout } from './start-rollout';

interface ControlOptions {
  readonly note?: string;
  readonly emergency?: string;
}

export const rolloutCommand = (): Command =>
  defineGroup('rollout', 'Follow and control staged rollouts. To open one, add --stages to a change', [
    listCommand(),
    startCommand(),
    statusCommand(),
    pauseCommand(),
    resumeCommand(),
    haltCommand(),
    finishCommand(),
  ]).alias('rollouts');

const listCommand = (): Command =>
  defineCommand('list', 'List the rollouts in all your projects, newest first', [
    'cg rollout list',
    'cg rollout list --active -p shop/production',
  ])
    .option('--active', 'Only running and paused rollouts')
    .option('--limit <n>', 'Maximum number of rollouts, up to 200', parsePositiveInteger, 20)
    .action(
      withContext(async ({ api, out, projectFlag }, { active, limit }: { active?: true; limit: number }) => {
        const projectId = projectFlag === undefined ? undefined : (await findProject(api, projectFlag)).id;
        const query = { projectId, only: active && 'active', limit };
        const { items, nextCursor } = await listWithShared(api, query);
        const projectLabels = await fetchProjectLabels(api);
        out.list(items, {
          ID: rolloutId,
          STATE: ({ state }) => state,
          STAGE: ({ stage, stages, unstaged }) =>
            unstaged ? 'unstaged' : `${stage} of ${stages.length} (${stages[stage - 1]?.percent}%)`,
          PROJECT: (rollout) => rollout.owner ?? projectLabels.get(rollout.projectId) ?? rollout.projectId,
          TITLE: ({ title }) => title,
          BY: await loadUserNames(api, items, (item) => [item.startedBy, item.startedByName]),
          STARTED: ({ startedAt }) => formatTime(startedAt),
        });
        if (items.length === 0) out.message(active ? 'No active rollouts.' : 'No rollouts.');
        if (nextCursor) out.message('There are older rollouts. To see more, raise --limit.');
      }),
    );

const defineRolloutCommand = (name: string, summary: string, examples: Examples): Command =>
  defineCommand(name, summary, examples).argument(
    '<id>',
    'Change request ID or a unique prefix, as shown by cg rollout list or cg requests',
  );

const exitCodeNote = '\nExits with 0 when the rollout finishes, and with 1 when it halts. Ctrl-C does not halt it.';

function requireStages(request: ChangeRequestDetails): void {
  if (!request.stages)
    abortCommand('failed', `Change request ${shortId(request)} has no stages, so it has no rollout.`);
}

const startCommand = (): Command =>
  defineRolloutCommand('start', 'Start the rollout of an approved change request, or restart a halted one', [
    'cg rollout start 3f2a9c1e',
    'cg rollout start 3f2a9c1e --detach',
  ])
    .addOption(detachOption())
    .addOption(unstagedOption())
    .addHelpText('after', exitCodeNote)
    .action(
      withContext(async (context, id: string, options: RolloutOptions) => {
        const request = await findRequest(context.api, id);
        requireStages(request);
        requireUpToDate(request);
        await warnAboutRollout(context, request);
        const rollout = await startRollout(context, request, options);
        showDiff(context, request);
        await reportStarted(context, rollout, options.detach && rollout);
      }),
    );

const statusCommand = (): Command =>
  defineRolloutCommand(
    'status',
    "Show a rollout's stage, instances, checks and evidence, and the recovery after a halt",
    ['cg rollout status 3f2a9c1e', 'cg rollout status 3f2a9c1e --follow'],
  )
    .option('--follow', 'Print its progress until it ends. Exits with 1 if it halts')
    .action(
      withContext(async (context, id: string, { follow }: { follow?: true }) => {
        const { api, out, targetFlags } = context;
        const rollout = await findRequest(api, id).then(
          (request) => fetchRolloutOf(context, request, { awaitsStart: follow === true }),
          async (error: unknown) => {
            const linked = await findLinkedRollout(api, id).catch(() => undefined);
            if (!linked) throw error;
            return api.get<Rollout>(`/v1/rollouts/${linked.requestId}`);
          },
        );
        if (follow) return followRollout(context, rollout);
        const projectLabel =
          rollout.owner ?? (await qualifiedName(api, await api.get<Project>(`/v1/projects/${rollout.projectId}`)));
        const starterOf = await loadUserNames(api, [rollout], (item) => [item.startedBy, item.startedByName]);
        out.object(
          rollout,
          describeRollout({ ...rollout, startedByName: starterOf(rollout) }, projectLabel, targetFlags),
        );
      }),
    );

async function fetchRolloutOf(
  context: Context,
  request: ChangeRequestDetails,
  { awaitsStart }: { readonly awaitsStart: boolean },
): Promise<Rollout> {
  const isPending = request.state === 'open' || request.state === 'approved';
  if (awaitsStart && isPending && !hasStarted(request)) {
    requireStages(request);
    const notice = `Stopped waiting. Change request ${shortId(request)} stays open.`;
    await withExitNotice(context, [notice], () => awaitChangeRequest(context, request));
  }
  return context.api.get<Rollout>(`/v1/rollouts/${request.id}`).catch((error: unknown) => {
    if (!(error instanceof ApiError) || error.code !== 'rollout-not-found') throw error;
    requireStages(request);
    const status = `The rollout has not started. Change request ${shortId(request)} is in the state "${request.state}".`;
    return abortCommand('failed', `${status} ${request.problem ?? ''}`.trim());
  });
}

async function control(
  { api }: Context,
  action: 'pause' | 'resume' | 'halt' | 'finish',
  idOrPrefix: string,
  { note, emergency }: ControlOptions,
): Promise<Rollout> {
  const { id } = await findRequest(api, idOrPrefix);
  return api.change<Rollout>('POST', `/v1/rollouts/${id}/${action}`, { note, emergency });
}

/** An action that prints the rollout with `-o json`, and otherwise its new state. */
const controlAction = (action: 'pause' | 'resume' | 'halt') =>
  withContext(async (context, id: string, options: ControlOptions) => {
    const rollout = await control(context, action, id, options);
    context.out.object(rollout, '');
    context.out.message(describeState(rollout, context.targetFlags));
  });

function describeState(rollout: Rollout, targetFlags: string): readonly string[] {
  const id = rolloutId(rollout);
  const status = `Rollout ${id} is ${rollout.state} in stage ${rollout.stage} of ${rollout.stages.length}.`;
  if (rollout.state === 'running') return [`${status} ${describeFollowHint(id, targetFlags)}`];
  if (rollout.state === 'paused') return [`${status} To continue, run: cg rollout resume ${id}${targetFlags}`];
  return describeEnd(rollout, targetFlags);
}

const pauseCommand = (): Command =>
  defineRolloutCommand('pause', 'Keep a rollout in its current stage. It can still halt by itself', [
    'cg rollout pause 3f2a9c1e',
  ])
    .addOption(noteOption())
    .action(controlAction('pause'));

const resumeCommand = (): Command =>
  defineRolloutCommand('resume', 'Let a paused rollout continue', ['cg rollout resume 3f2a9c1e'])
    .addOption(noteOption())
    .action(controlAction('resume'));

const haltCommand = (): Command =>
  defineRolloutCommand('halt', 'Return all instances to the published values. Needs no approval', [
    'cg rollout halt 3f2a9c1e --note "Latency has doubled"',
  ])
    .addOption(noteOption())
    .action(controlAction('halt'));

const finishCommand = (): Command =>
  defineRolloutCommand('finish', 'Publish the change now, without the remaining stages', [
    'cg rollout finish 3f2a9c1e',
    '# If the project requires stages',
    'cg rollout finish 3f2a9c1e --emergency "The old host is down"',
  ])
    .addOption(noteOption())
    .option('--emergency <reason>', 'Skip stages that the project requires. The reason is shown to reviewers')
    .action(
      // The response can arrive before the change is published, and a halt can still win.
      withContext(async (context, id: string, options: ControlOptions) =>
        followRollout(context, await control(context, 'finish', id, options)),
      ),
    );
