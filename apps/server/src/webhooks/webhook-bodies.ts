import { isChatFormat } from '@config-guardian/values';
import { Inject, Injectable } from '@nestjs/common';
import { listedApproversOf, protectionOf, userIdOf, groupOf } from '../access/projects/protection.rules';
import { StoppedSchedules } from '../changes/change-requests/publishing/stopped-schedules';
import { Deadline } from '../common/deadline';
import { SETTINGS, type Settings } from '../common/settings/settings';
import { hasRequiredRoles } from '../content/write-gate/change-request.rules';
import { ConsensusService } from '../storage/consensus/consensus.service';
import type { StateView } from '../storage/consensus/state/state';
import { findDeletedProject } from '../access/projects/deleted-project.rules';
import { parseProjectName } from '../access/projects/environment.rules';
import { projects } from '../access/projects/projects.table';
import { actorName } from '../access/roles/actor-name.rules';
import { type ChatNames, formatChatMessage } from './chat-text';
import { toTeamsMessage } from './teams-card';
import { bodyOf, type EventChange, type WebhookEvent } from './webhook-message';
import type { EventType, WebhookRow } from './webhook.rules';

const writeEventTypes: ReadonlySet<EventType> = new Set([
  'config.changed',
  'config.emergency',
  'request.published',
  'request.ended',
  'rollout.finished',
]);
const scheduleLookupMs = 5_000;

/** Returns the URL of the console page for an event. */
function consoleUrlOf(publicUrl: string, event: WebhookEvent): string {
  return `${publicUrl}/console/${consolePathOf(event)}`;
}

function consolePathOf({ type, projectId, webhookId, changes = [], request, rollout }: WebhookEvent): string {
  if (rollout) return `projects/${projectId}/requests/${rollout.id}/rollout`;
  if (request) return `requests/${request.id}`;
  const project = `projects/${projectId}`;
  if (webhookId !== undefined) return `${project}/webhooks/${webhookId}`;
  if (type === 'project.api-key-regenerated' || type === 'api-key.changed') return `${project}/api-key`;
  if (type.startsWith('protection.') || type === 'safeguards.changed') return `${project}/protection`;
  if (type.startsWith('health.') || type.startsWith('restarts.')) return project;
  if (type === 'secret.rotated') return `${project}/secrets`;
  const [firstChange, secondChange] = changes;
  return firstChange && !secondChange
    ? `projects/${firstChange.projectId ?? projectId}/configs/${firstChange.key}`
    : `${project}/changes`;
}

/** Builds message bodies in each webhook's format. */
@Injectable()
export class WebhookBodies {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly schedules: StoppedSchedules,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'publicUrl'>,
  ) {}

  async of({ format }: Pick<WebhookRow, 'format'>, event: WebhookEvent): Promise<string> {
    const { publicUrl } = this.settings;
    const link = publicUrl === null ? undefined : consoleUrlOf(publicUrl, event);
    if (!isChatFormat(format)) return bodyOf(event, link);
    const { state } = this.consensus;
    // Anyone in the chat channel can read the message, so look up the name as an anonymous caller, which hides the
    // full email address.
    const actor = actorName(state, { actorId: null }, event.actorId, []);
    const { actorId, changes = [], health, restarts } = event;
    const projectId = health?.failure.consumerId ?? restarts?.consumerId ?? event.projectId;
    const projectIds =
      changes.length === 0 ? [projectId] : [...new Set(changes.map((change) => change.projectId ?? projectId))];
    const names: ChatNames = {
      actor: actorId === null ? null : (actor ?? 'A deleted user'),
      projects: projectIds.map((id) => projectLabel(state, id)),
      approvers: findAskedApprovers(state, event, projectIds),
      // A failed lookup must not hold back the message.
      stoppedSchedules: await this.#findStoppedSchedules(event, projectIds).catch(() => null),
    };
    if (format === 'teams') return JSON.stringify(toTeamsMessage(formatChatMessage(event, names), link));
    return JSON.stringify({ text: formatChatMessage(event, names, link) });
  }

  async #findStoppedSchedules(event: WebhookEvent, projectIds: readonly string[]): Promise<readonly string[]> {
    const { type, index, rollout } = event;
    const changes: readonly Pick<EventChange, 'projectId' | 'key'>[] =
      rollout?.keys.map((key) => ({ key })) ?? event.changes ?? [];
    if (!writeEventTypes.has(type) || (changes.length === 0 && type !== 'config.emergency')) return [];
    const deadline = Deadline.after(scheduleLookupMs);
    const titles = new Map<string, string>();
    for (const projectId of projectIds) {
      const keys = changes.flatMap((change) => ((change.projectId ?? event.projectId) === projectId ? change.key : []));
      for (const { id, title } of await this.schedules.findAfter({ index, projectId, keys }, deadline))
        titles.set(id, title);
    }
    return [...titles.values()];
  }
}

/** Names the listed approvers for a new change request, except its author and users who are not editors. */
function findAskedApprovers(
  state: StateView,
  { type, request, actorId }: WebhookEvent,
  projectIds: readonly string[],
): readonly string[] {
  if (type !== 'request.opened' || request?.state !== 'open') return [];
  const names = projectIds.flatMap((projectId) =>
    listedApproversOf(protectionOf(state, projectId)).flatMap((approver) => {
      const userId = userIdOf(approver);
      if (userId === undefined) return `the group ${groupOf(approver)}`;
      const isEditor = hasRequiredRoles(state, { actorId: userId }, [{ projectId, role: 'editor' }]);
      if (userId === actorId || !isEditor) return [];
      return actorName(state, { actorId: null }, userId, []) ?? [];
    }),
  );
  return [...new Set(names)];
}

function projectLabel(state: StateView, projectId: string): string {
  const project = state.of(projects).get(projectId) ?? findDeletedProject(state, projectId)?.project;
  if (!project) return 'a deleted project';
  const { name, parentId } = parseProjectName(project);
  return parentId === null ? name : `${projectLabel(state, parentId)} / ${name}`;
}
