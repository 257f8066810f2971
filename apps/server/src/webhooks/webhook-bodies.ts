import { Inject, Injectable } from '@nestjs/common';
import { SETTINGS, type Settings } from '../common/settings/settings';
import { ConsensusService } from '../consensus/consensus.service';
import type { StateView } from '../consensus/state/state';
import { findDeletedProject } from '../projects/deleted-project.rules';
import { parseProjectName } from '../projects/environment.rules';
import { projects } from '../projects/projects.table';
import { actorName } from '../roles/actor-name.rules';
import type { ChatNames } from './chat-text';
import { formatChatMessage } from './chat-text';
import { type WebhookEvent, bodyOf } from './webhook-message';
import type { WebhookRow } from './webhook.rules';

/** Returns the URL of the console page for an event. */
function consoleUrlOf(publicUrl: string, event: WebhookEvent): string {
  return `${publicUrl}/console/${consolePathOf(event)}`;
}

function consolePathOf({ type, projectId, webhookId, changes = [], request, rollout }: WebhookEvent): string {
  if (rollout) return `projects/${projectId}/requests/${rollout.id}/rollout`;
  if (request) return `requests/${request.id}`;
  const project = `projects/${projectId}`;
  if (webhookId !== undefined) return `${project}/webhooks/${webhookId}`;
  if (type === 'project.api-key-regenerated') return `${project}/api-key`;
  if (type.startsWith('protection.') || type === 'safeguards.changed') return `${project}/protection`;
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
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'publicUrl'>,
  ) {}

  of({ format }: Pick<WebhookRow, 'format'>, event: WebhookEvent): string {
    const { publicUrl } = this.settings;
    const link = publicUrl === null ? undefined : consoleUrlOf(publicUrl, event);
    if (format !== 'slack') return bodyOf(event, link);
    const { state } = this.consensus;
    // Anyone in the chat channel can read the message, so look up the name as an anonymous caller, which hides the
    // full email address.
    const actor = actorName(state, { actorId: null }, event.actorId, []);
    const { actorId, projectId, changes = [] } = event;
    const projectIds = new Set(changes.map((change) => change.projectId ?? projectId));
    const names: ChatNames = {
      actor: actorId === null ? null : (actor ?? 'A deleted user'),
      projects: Array.from(projectIds.size === 0 ? [projectId] : projectIds, (id) => projectLabel(state, id)),
    };
    return JSON.stringify({ text: formatChatMessage(event, names, link) });
  }
}

function projectLabel(state: StateView, projectId: string): string {
  const project = state.of(projects).get(projectId) ?? findDeletedProject(state, projectId)?.project;
  if (!project) return 'a deleted project';
  const { name, parentId } = parseProjectName(project);
  return parentId === null ? name : `${projectLabel(state, parentId)} / ${name}`;
}
