import { createProject } from '../../../apps/server/src/access/projects/commands/create-project.command';
import { grantRole } from '../../../apps/server/src/access/roles/commands/grant-role.command';
import { createUser } from '../../../apps/server/src/access/users/commands/create-user.command';
import { changeRequestsFeature } from '../../../apps/server/src/changes/change-requests/change-requests.feature';
import {
  setProtectionV2,
  type SetProtectionV2,
} from '../../../apps/server/src/changes/change-requests/commands/set-protection.command';
import type { ApplyChangeset } from '../../../apps/server/src/changes/changesets/changeset-payload';
import { type ChangesetItem, lastVersionOf } from '../../../apps/server/src/changes/changesets/changeset.rules';
import { retentionFeature } from '../../../apps/server/src/changes/retention/retention.feature';
import { newestClusterVersion } from '../../../apps/server/src/common/release';
import { createConfig } from '../../../apps/server/src/content/configs/commands/create-config.command';
import type { UpdateConfig } from '../../../apps/server/src/content/configs/commands/update-config.command';
import type { ConfigEntity } from '../../../apps/server/src/content/configs/tables/config.entity';
import { configs } from '../../../apps/server/src/content/configs/tables/configs.table';
import { secretNamesIn } from '../../../apps/server/src/content/secret-values/secret-references';
import type { SecretValues } from '../../../apps/server/src/content/secret-values/secret-values';
import { secretOf, serializeSecretVersions } from '../../../apps/server/src/content/secret-values/secret.rules';
import { putSecret } from '../../../apps/server/src/content/secrets/commands/put-secret.command';
import { linkConfig, type LinkConfig } from '../../../apps/server/src/content/shares/commands/link-config.command';
import { shareConfig } from '../../../apps/server/src/content/shares/commands/share-config.command';
import { sharesFeature } from '../../../apps/server/src/content/shares/shares.feature';
import { rolloutsFeature } from '../../../apps/server/src/safety/rollouts/rollouts.feature';
import type { CommandDefinition, CommandResult } from '../../../apps/server/src/storage/consensus/command';
import type { AppliedEntry } from '../../../apps/server/src/storage/consensus/state-machine';
import { formatOutcome, validated } from '../changes/change-request-machine';
import type { MachineWithLog } from '../storage/state-machine';
import { aConfigMachine, addSchema, consensusOf, root } from './config-machine';
import { secretsOf } from './secret-services';

export const owner = 'p1';
export const consumer = 'p2';
export const key = 'kafka';

/**
 * A state machine in which the owner has the config `kafka` with the content 1. The user `admin` administers only the
 * owner, and `customer` only the consumer.
 */
export class ShareMachine {
  readonly machine: MachineWithLog = aConfigMachine(
    sharesFeature,
    changeRequestsFeature,
    rolloutsFeature,
    retentionFeature,
  );
  readonly secrets: SecretValues = secretsOf(consensusOf(this.machine), this.machine.events).values;

  constructor() {
    this.machine.state.clusterVersion = newestClusterVersion;
    addSchema(this.machine, 's1');
    const user = { userId: 'customer', email: 'customer@example.com', name: null, passwordHash: '-', isAdmin: false };
    this.machine.run(createUser, user, root);
    this.machine.run(grantRole, { projectId: consumer, userId: 'customer', role: 'admin' }, root);
    this.create(owner, key, '1');
  }

  /** Returns `applied`, or the rejection's code and detail. */
  try<Payload extends object, Result extends CommandResult>(
    command: CommandDefinition<Payload, Result>,
    payload: Payload,
    actor: string | null = 'root',
  ): string {
    return formatOutcome(this.machine.attempt(command, payload, { actor }));
  }

  /** Includes the configs of deleted projects. */
  config(projectId: string, configKey = key): ConfigEntity | undefined {
    return this.machine.state.withDeleted(configs).get(projectId, configKey);
  }

  addProject(projectId: string): string {
    const apiKey = { apiKeyHash: `hash of ${projectId}`, apiKeyHint: 'hint' };
    this.machine.run(createProject, { projectId, name: projectId, description: null, ...apiKey }, root);
    return projectId;
  }

  create(projectId: string, configKey: string, content: string): void {
    this.machine.run(createConfig, { projectId, key: configKey, ...this.#validate(projectId, content) }, root);
  }

  /** Returns an update of the current version, which serves as a payload and as an item of a changeset. */
  update(projectId: string, content: string, configKey = key): UpdateConfig & { readonly operation: 'update' } {
    const name = { projectId, key: configKey };
    const precondition = { expectedVersion: lastVersionOf(this.machine.state, name), ifMatch: null };
    return { operation: 'update', ...name, ...this.#validate(projectId, content), ...precondition, namesSchema: false };
  }

  changeset(...items: readonly ChangesetItem[]): ApplyChangeset {
    return { changesetId: `changeset-${this.machine.index}`, title: 'Change', note: null, reverts: null, items };
  }

  putSecret(projectId: string, name: string, value: string): AppliedEntry {
    const secret = { projectId, name, version: (secretOf(this.machine.state, projectId, name)?.version ?? 0) + 1 };
    const write = { ...secret, sealed: this.secrets.encrypt(secret, value), expectedVersion: null };
    return this.machine.append(putSecret, { ...write, checkedIndex: this.machine.index }, root);
  }

  share(consumerId = consumer, configKey = key, actor = 'admin'): string {
    return this.try(shareConfig, { projectId: owner, key: configKey, consumerId }, actor);
  }

  link(fields: Partial<LinkConfig> = {}, actor = 'root'): string {
    const comparison = { isSameValue: false, checkedIndex: this.machine.index };
    return this.try(linkConfig, { projectId: consumer, key, sourceProjectId: owner, ...comparison, ...fields }, actor);
  }

  shareAndLink(consumerId = consumer, configKey = key): this {
    const outcomes = [this.share(consumerId, configKey), this.link({ projectId: consumerId, key: configKey })];
    expect(outcomes).toEqual(['applied', 'applied']);
    return this;
  }

  protect(projectId: string, fields: Partial<SetProtectionV2> = {}): string {
    return this.try(setProtectionV2, { projectId, approvals: 1, undoHours: 24, emergency: 'admin', ...fields });
  }

  #validate(projectId: string, content: string): typeof validated & { content: string; secrets?: string } {
    const names = secretNamesIn(content);
    const versionOf = (name: string): number | undefined => secretOf(this.machine.state, projectId, name)?.version;
    const secrets = serializeSecretVersions(names, versionOf, false);
    return { ...validated, content, ...(names.length > 0 && { secrets }) };
  }
}
