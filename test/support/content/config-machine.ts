import { pendingChangesFeature } from '../../../apps/server/src/content/pending-changes/pending-changes.feature';
import { Deadline } from '../../../apps/server/src/common/deadline';
import type { RequestContext } from '../../../apps/server/src/common/http/request-context';
import { Rejected } from '../../../apps/server/src/common/problems/rejected';
import { changesetsFeature } from '../../../apps/server/src/changes/changeset-api/changesets.feature';
import { createConfig } from '../../../apps/server/src/content/configs/commands/create-config.command';
import { configsFeature } from '../../../apps/server/src/content/configs/configs.feature';
import type { CommandDefinition, CommandResult } from '../../../apps/server/src/storage/consensus/command';
import type { Feature } from '../../../apps/server/src/storage/consensus/command.registry';
import { ConsensusService, type Executed } from '../../../apps/server/src/storage/consensus/consensus.service';
import { createProject } from '../../../apps/server/src/access/projects/commands/create-project.command';
import { environmentsFeature } from '../../../apps/server/src/changes/environments/environments.feature';
import { projectsFeature } from '../../../apps/server/src/access/projects/projects.feature';
import { grantRole } from '../../../apps/server/src/access/roles/commands/grant-role.command';
import { rolesFeature } from '../../../apps/server/src/access/roles/roles.feature';
import { createSchema } from '../../../apps/server/src/content/schemas/commands/create-schema.command';
import { closureOf, versionOf } from '../../../apps/server/src/content/schemas/schema.rules';
import { schemasFeature } from '../../../apps/server/src/content/schemas/schemas.feature';
import { secretValuesFeature } from '../../../apps/server/src/content/secret-values/secret-values.feature';
import { secretsFeature } from '../../../apps/server/src/content/secrets/secrets.feature';
import { createFirstAdmin } from '../../../apps/server/src/access/users/commands/create-first-admin.command';
import { createUser } from '../../../apps/server/src/access/users/commands/create-user.command';
import { usersFeature } from '../../../apps/server/src/access/users/users.feature';
import { aMachine, type MachineWithLog } from '../storage/state-machine';

export const root = { actor: 'root' };
export const noPrecondition = { expectedVersion: null, ifMatch: null };

/**
 * A state machine with the system administrator `root`, the projects p1 and p2, and the users admin, editor and viewer
 * in p1.
 */
export function aConfigMachine(...extraFeatures: readonly Feature[]): MachineWithLog {
  const machine = aMachine(
    usersFeature,
    rolesFeature,
    projectsFeature,
    schemasFeature,
    pendingChangesFeature,
    secretValuesFeature,
    configsFeature,
    secretsFeature,
    changesetsFeature,
    environmentsFeature,
    ...extraFeatures,
  );
  machine.run(createFirstAdmin, { userId: 'root', email: 'root@example.com', passwordHash: '-' });
  for (const projectId of ['p1', 'p2']) {
    const key = { apiKeyHash: `hash of ${projectId}`, apiKeyHint: 'hint' };
    machine.run(createProject, { projectId, name: projectId, description: null, ...key }, root);
  }
  for (const role of ['admin', 'editor', 'viewer'] as const) {
    const user = { userId: role, email: `${role}@example.com`, name: null, passwordHash: '-', isAdmin: false };
    machine.run(createUser, user, root);
    machine.run(grantRole, { projectId: 'p1', userId: role, role }, root);
  }
  return machine;
}

/** Adds a schema as the service would after inspecting it. */
export function addSchema(
  machine: MachineWithLog,
  schemaId: string,
  { content = '{}', references = [] }: { content?: string; references?: readonly string[] } = {},
): void {
  const closure = references.flatMap((id) => closureOf(machine.state, id).map(versionOf));
  const identity = { schemaId, name: schemaId, description: null, schemaUri: `https://example.com/${schemaId}` };
  machine.run(createSchema, { ...identity, draft: '2020-12', content, references, closure }, root);
}

/** Adds a config as the service would after validating its content. */
export function addConfig(machine: MachineWithLog, projectId: string, key: string, schemaId: string, content = '1') {
  const closure = closureOf(machine.state, schemaId).map(versionOf);
  return machine.run(createConfig, { projectId, key, schemaId, content, closure }, root);
}

export function aContext(actorId = 'root', overrides: Partial<RequestContext> = {}): RequestContext {
  const commandId = `request ${Math.random()}`;
  return {
    requestId: commandId,
    trace: null,
    deadline: Deadline.after(60_000),
    idempotencyKey: null,
    ifMatch: null,
    ifNoneMatch: null,
    address: '',
    fingerprint: commandId,
    actorId,
    commandId,
    apiKeyProjectId: null,
    ...overrides,
  };
}

/** The part of consensus that services use, on a single state machine with no log or database. */
export function consensusOf(machine: MachineWithLog, beforeApply: () => void = () => undefined): ConsensusService {
  const { window, registry } = machine.machine;
  const consensus = {
    get state() {
      return machine.state;
    },
    get appliedIndex() {
      return machine.index;
    },
    waitForFlush: () => Promise.resolve(),
    barrier: () => Promise.resolve(machine.index),
    findRepeated: ConsensusService.prototype.findRepeated,
    findStoredOutcome: ({ commandId }: RequestContext) => window.find(commandId),
    checkPermission: (...[permission, actorId, subject]: Parameters<ConsensusService['checkPermission']>) =>
      registry.checkPermission(machine.state, permission, actorId, subject),
    execute<Payload extends object, Result extends CommandResult>(
      command: CommandDefinition<Payload, Result>,
      payload: Payload,
      { actorId: actor, commandId: id, fingerprint }: RequestContext,
    ): Promise<Executed<Result>> {
      beforeApply();
      const outcome = machine.attempt(command, payload, { actor, id, fingerprint });
      if (outcome.status === 'rejected') return Promise.reject(new Rejected(outcome.code, outcome.detail));
      return Promise.resolve({ index: machine.index, result: outcome.result as Result, repeated: false });
    },
    executeAsSystem<Payload extends object, Result extends CommandResult>(
      command: CommandDefinition<Payload, Result>,
      payload: Payload,
    ): Promise<Executed<Result>> {
      return Promise.resolve({ index: machine.index + 1, result: machine.run(command, payload), repeated: false });
    },
  };
  return consensus as unknown as ConsensusService;
}
