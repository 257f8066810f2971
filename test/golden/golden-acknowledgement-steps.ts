import { createProject } from '../../apps/server/src/access/projects/commands/create-project.command';
import { grantRole } from '../../apps/server/src/access/roles/commands/grant-role.command';
import { acknowledgeEmergencyV2 } from '../../apps/server/src/changes/change-requests/commands/acknowledge-emergency.command';
import { setProtectionV2 } from '../../apps/server/src/changes/change-requests/commands/set-protection.command';
import { applyChangeset } from '../../apps/server/src/changes/changesets/commands/apply-changeset.command';
import { type GoldenStep, step } from './golden-step';

const approverByProject = { north: 'fay', south: 'erasable' };
const protection = { approvals: 1, undoHours: 0, emergency: 'admin' } as const;
const acknowledgement = { requestId: 'north-and-south', note: null };
const emergencyChange = {
  changesetId: acknowledgement.requestId,
  title: 'Both',
  note: null,
  reverts: null,
  emergency: 'Both are down.',
  items: Object.keys(approverByProject).map((projectId) => ({
    operation: 'create' as const,
    projectId,
    key: 'port',
    schemaId: 'port',
    closure: [{ schemaId: 'port', version: 2 }],
    content: '1',
    expectedVersion: null,
  })),
};

/** An emergency change over two projects is acknowledged by the approver of each. */
export const acknowledgementSteps: readonly GoldenStep[] = [
  ...Object.entries(approverByProject).flatMap(([projectId, userId]) => {
    const apiKey = { apiKeyHash: `key of ${projectId}`, apiKeyHint: 'Hint' };
    return [
      step(`${projectId}-create`, createProject, { projectId, name: projectId, description: null, ...apiKey }, 'root'),
      step(`${projectId}-role`, grantRole, { projectId, userId, role: 'editor' }, 'root'),
      step(
        `${projectId}-protect`,
        setProtectionV2,
        { ...protection, projectId, approvers: [`user:${userId}`] },
        'root',
      ),
    ];
  }),
  step('north-and-south-emergency', applyChangeset, emergencyChange, 'root'),
  step('north-acknowledge', acknowledgeEmergencyV2, acknowledgement, approverByProject.north),
  step('north-acknowledge-again', acknowledgeEmergencyV2, acknowledgement, approverByProject.north),
  step('south-acknowledge', acknowledgeEmergencyV2, acknowledgement, approverByProject.south),
];
