import { formatApprovals } from '@config-guardian/values';
import { type Command, Option } from 'commander';
import type { ApiSchemas } from '../../api/api-schemas';
import { asSubcommand, defineCommand, withContext } from '../shared/command';
import { findProject, type Project } from '../../api/find-project';
import { formatStages } from '../rollouts/stages';
import { loadUserNames } from '../shared/user-names';
import { type Comment, commentCommand, commentsPath, deleteCommentCommand, describeComments } from './comment.commands';
import { expireCommand, updateCommand } from './decide-request.commands';
import { findRequest, listPending } from './find-request';
import { reopenCommand } from './reopen-request.command';
import { formatTime } from '../../terminal/time-arguments';
import { type ChangeRequest, describeRequest, describeState, shortId } from './change-request';

interface Options {
  readonly state?: ChangeRequest['state'] | 'all';
  readonly mine?: true;
  readonly waiting?: true;
}

const states = ['open', 'approved', 'rejected', 'failed', 'published', 'ended', 'withdrawn', 'all'];

const summary = 'List open and scheduled change requests, and running temporary changes, in all your projects';
const examples = [
  'cg requests',
  '# Show what needs your approval',
  'cg requests --waiting',
  'cg requests --mine --state all',
];

export const requestsCommand = (): Command =>
  withListAction(defineCommand('requests', summary, examples))
    .alias('request')
    // A hidden alias, for consistency with the other command groups.
    .addCommand(withListAction(defineCommand('list', summary, examples)), { hidden: true })
    .addCommand(asSubcommand('requests', reopenCommand()))
    .addCommand(asSubcommand('requests', showCommand()))
    .addCommand(asSubcommand('requests', commentCommand()))
    .addCommand(asSubcommand('requests', deleteCommentCommand()))
    .addCommand(asSubcommand('requests', updateCommand()))
    .addCommand(asSubcommand('requests', expireCommand()));

const withListAction = (command: Command): Command =>
  command
    .addOption(
      new Option('--state <state>', 'Only change requests in this state, including closed ones').choices(states),
    )
    .option('--mine', 'Only your own change requests')
    .option('--waiting', 'Only change requests that need your action')
    .action(
      withContext(async ({ api, out, projectFlag }, { state, mine, waiting }: Options) => {
        const projectId = projectFlag === undefined ? undefined : (await findProject(api, projectFlag)).id;
        const query = { projectId, state: state === 'all' ? undefined : state, waitingFor: waiting ? 'me' : undefined };
        const changeRequests =
          state === undefined && !waiting
            ? await listPending(api, projectId)
            : await api.list<ChangeRequest>('/v1/requests', query);
        const currentUserId = mine ? (await api.get<ApiSchemas['MeDto']>('/v1/auth/me')).id : undefined;
        const items =
          currentUserId === undefined
            ? changeRequests
            : changeRequests.filter(({ authors }) => authors.some(({ id }) => id === currentUserId));
        if (items.length === 0)
          out.message(state === undefined ? 'No open or scheduled change requests.' : 'No matching change requests.');
        const projectLabels = await fetchProjectLabels(api);
        out.list(items, {
          ID: shortId,
          STATE: (request) =>
            !request.isSeen
              ? 'emergency'
              : `${describeState(request)}${request.isBehind ? ', outdated' : ''}${request.isInvalid ? ', invalid' : ''}`,
          APPROVALS: (request) => {
            const { state, approvals, approvalsNeeded, emergency } = request;
            const wasProtectedLater = state === 'published' && approvals.length < approvalsNeeded;
            return approvalsNeeded === 0 || emergency !== null || wasProtectedLater ? null : formatApprovals(request);
          },
          PROJECT: ({ projectIds }) => projectIds.map((id) => projectLabels.get(id) ?? id).join(' '),
          TITLE: ({ title }) => title,
          BY: await loadUserNames(api, items, (item) => [item.createdBy, item.createdByName]),
          AT: ({ publishAt, timeZone }) => publishAt && formatTime(publishAt, timeZone),
          UNTIL: ({ until, timeZone }) => until && formatTime(until, timeZone),
          ...(items.some(({ stages }) => stages) && { STAGES: ({ stages = [] }) => formatStages(stages) }),
        });
      }),
    );

const showCommand = (): Command =>
  defineCommand('show', 'Show a change request, its diff, its comments and anything that blocks publishing', [
    'cg requests show 3f2a9c1e',
  ])
    .argument('<id>', 'Change request ID or a unique prefix')
    .action(
      withContext(async ({ api, out }, id: string) => {
        const request = await findRequest(api, id);
        const comments = request.commentCount ? await api.list<Comment>(commentsPath(request)) : [];
        const lines = [...(await describeRequest(api, request)), ...(await describeComments(api, comments))];
        out.differences({ ...request, ...(comments.length > 0 && { comments }) }, lines);
      }),
    );

/** Maps project IDs to `shop`, or to `shop/production` for an environment. */
export async function fetchProjectLabels(api: Parameters<typeof findRequest>[0]): Promise<ReadonlyMap<string, string>> {
  const projects = await api.list<Project>('/v1/projects', { include: 'environments' });
  const names = new Map(projects.map(({ id, name }) => [id, name]));
  return new Map(
    projects.map(({ id, name, parentId }) => {
      const parent = parentId === null ? undefined : names.get(parentId);
      return [id, parent === undefined ? name : `${parent}/${name}`];
    }),
  );
}
