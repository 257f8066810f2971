import { deleteProjectV3 } from '../../apps/server/src/changes/change-requests/commands/delete-project.command';
import { openChangeRequest } from '../../apps/server/src/changes/change-requests/commands/open-change-request.command';
import { restoreProjectV2 } from '../../apps/server/src/changes/change-requests/commands/restore-project.command';
import { createProject } from '../../apps/server/src/access/projects/commands/create-project.command';
import { type GoldenStep, step } from './golden-step';

const projectIds = ['east', 'west'];
const sharedRequest = {
  requestId: 'east-and-west',
  title: 'Both',
  note: null,
  publishAt: null,
  until: null,
  timeZone: null,
  authors: [],
  source: null,
  items: projectIds.map((projectId) => ({
    operation: 'create' as const,
    projectId,
    key: 'port',
    schemaId: 'port',
    content: '1',
    expectedVersion: null,
  })),
};

/** A change request over two projects follows whichever of them is not deleted. */
export const sharedRequestSteps: readonly GoldenStep[] = [
  ...projectIds.map((name) => {
    const apiKey = { apiKeyHash: `key of ${name}`, apiKeyHint: 'Hint' };
    return step(`${name}-create`, createProject, { projectId: name, name, description: null, ...apiKey }, 'root');
  }),
  step('east-and-west-open', openChangeRequest, sharedRequest, 'root'),
  step('east-delete-unseen', deleteProjectV3, { projectId: 'east', ifMatch: null }, 'ann'),
  step('east-delete', deleteProjectV3, { projectId: 'east', ifMatch: null }, 'root'),
  step('west-delete', deleteProjectV3, { projectId: 'west', ifMatch: null }, 'root'),
  step('east-restore', restoreProjectV2, { projectId: 'east' }, 'root'),
  step('east-restore-again', restoreProjectV2, { projectId: 'east' }, 'root'),
];
