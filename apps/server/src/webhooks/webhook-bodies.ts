import { Inject, Injectable } from '@nestjs/common';
import { ENVIRONMENT } from '../common/settings/env';
import type { Environment } from '../common/settings/env';
import { ConsensusService } from '../consensus/consensus.service';
import type { StateView } from '../consensus/state/state';
import { findDeletedProject } from '../projects/deleted-project.rules';
import { placeOf } from '../projects/environment.rules';
import { projects } from '../projects/projects.table';
import { actorName } from '../roles/actor-name.rules';
import { chatTextOf } from './chat-text';
import { linkTo } from './console-links';
import type { WebhookEvent } from './webhook-message';
import { bodyOf } from './webhook-message';
import type { WebhookRow } from './webhook.rules';

/** Builds message bodies in each webhook's format. */
@Injectable()
export class WebhookBodies {
  constructor(
    private readonly consensus: ConsensusService,
    @Inject(ENVIRONMENT) private readonly environment: Pick<Environment, 'publicUrl'>,
  ) {}

  of({ format }: Pick<WebhookRow, 'format'>, event: WebhookEvent): string {
    const { publicUrl } = this.environment;
    const link = publicUrl === null ? undefined : linkTo(publicUrl, event);
    if (format !== 'slack') return bodyOf(event, link);
    const { state } = this.consensus;
    // Chat readers are anonymous, so do not reveal the full email address.
    const actor = actorName(state, { actorId: null }, event.actorId, []);
    const { actorId, projectId, changes = [] } = event;
    const places = new Set(changes.map((change) => change.projectId ?? projectId));
    const names = {
      actor: actorId === null ? null : (actor ?? 'A deleted user'),
      places: Array.from(places.size === 0 ? [projectId] : places, (id) => placeName(state, id)),
    };
    return JSON.stringify({ text: chatTextOf(event, names, link) });
  }
}

function placeName(state: StateView, projectId: string): string {
  const project = state.of(projects).get(projectId) ?? findDeletedProject(state, projectId)?.project;
  if (!project) return 'a deleted project';
  const { name, parentId } = placeOf(project);
  return parentId === null ? name : `${placeName(state, parentId)} / ${name}`;
}
