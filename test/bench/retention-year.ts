import { randomBytes, randomUUID } from 'node:crypto';
import type { INestApplication } from '@nestjs/common';
import { openChangeRequest } from '../../apps/server/src/changes/change-requests/commands/open-change-request.command';
import { withdrawChangeRequest } from '../../apps/server/src/changes/change-requests/commands/withdraw-change-request.command';
import { Deadline } from '../../apps/server/src/common/deadline';
import { newestClusterVersion } from '../../apps/server/src/common/release';
import { parseSettings } from '../../apps/server/src/common/settings/settings';
import { createConfig } from '../../apps/server/src/content/configs/commands/create-config.command';
import { updateConfig } from '../../apps/server/src/content/configs/commands/update-config.command';
import { configs } from '../../apps/server/src/content/configs/tables/configs.table';
import type { CommandDefinition, CommandResult } from '../../apps/server/src/storage/consensus/command';
import { ConsensusNode } from '../../apps/server/src/storage/consensus/consensus-node';
import { ConsensusService } from '../../apps/server/src/storage/consensus/consensus.service';
import { LogClock } from '../../apps/server/src/storage/consensus/log/log-clock';
import { createApp } from '../../apps/server/src/node/app/create-app';
import { createProject } from '../../apps/server/src/access/projects/commands/create-project.command';
import { hashApiKey } from '../../apps/server/src/access/projects/api-key';
import {
  setRetention,
  type SetRetention,
} from '../../apps/server/src/changes/retention/commands/set-retention.command';
import { HistoryPruner } from '../../apps/server/src/changes/retention/history-pruner';
import { createSchema } from '../../apps/server/src/content/schemas/commands/create-schema.command';
import { users } from '../../apps/server/src/access/users/users.table';
import { createWebhook } from '../../apps/server/src/webhooks/commands/create-webhook.command';
import { deleteWebhook } from '../../apps/server/src/webhooks/commands/delete-webhook.command';
import { eventually } from '../support/common/eventually';

export const key = 'pricing.rules';
/** The IDs are as long as those that the API generates, because they are most of what remains of a write. */
export const projectId = randomUUID();
/** A project without a policy, so its change requests keep their values. */
export const otherProjectId = randomUUID();
const apiKeyOf = (project: number): string => `cfg_${String(project).padStart(43, '0')}`;
export const apiKey = apiKeyOf(0);
const [schemaId, webhookId] = [randomUUID(), randomUUID()];

/** 20 kB that PostgreSQL cannot compress. */
export const largeContent = (): object => ({ data: randomBytes(15_000).toString('base64') });
export const smallContent = (): object => ({ n: Math.floor(Math.random() * 1_000) });

const validated = (content: object) => ({
  key,
  schemaId,
  content: JSON.stringify(content),
  closure: [{ schemaId, version: 1 }],
});

/**
 * An in-process node whose clock starts in the past and advances a minute per write. Commands bypass HTTP, but go
 * through the log, the state machine and PostgreSQL. Only one can be started per process.
 */
export class SimulatedYear {
  readonly #consensus: ConsensusService;

  private constructor(
    private readonly app: INestApplication,
    private readonly clock: { behindMs: number },
  ) {
    this.#consensus = app.get(ConsensusService, { strict: false });
  }

  static async start(variables: Readonly<Record<string, string>>, writes: number): Promise<SimulatedYear> {
    const clock = { behindMs: writes * 60_000 };
    Object.defineProperty(LogClock.prototype, 'now', { get: () => Date.now() - clock.behindMs });
    const onFatal = (error: Error): never => {
      throw error;
    };
    const app = await createApp({ settings: parseSettings({ ...variables }), onFatal });
    await app.listen(0, '127.0.0.1');
    await app.get(ConsensusNode).started;
    const year = new SimulatedYear(app, clock);
    await year.#createConfigs();
    return year;
  }

  get version(): number {
    return this.#versionIn(projectId);
  }

  /** Proposes the writes together, and resolves when they are applied and the earlier ones are in PostgreSQL. */
  async write(count: number, contentOf: () => object): Promise<void> {
    this.clock.behindMs -= count * 60_000;
    const update = { projectId, namesSchema: false, expectedVersion: null, ifMatch: null };
    await Promise.all([
      this.flush(),
      ...Array.from({ length: count }, () => this.#execute(updateConfig, { ...update, ...validated(contentOf()) })),
    ]);
  }

  /** Opens change requests and withdraws them. */
  async closeRequests(inProject: string, count: number, contentOf: () => object): Promise<void> {
    const ids = Array.from({ length: count }, () => randomUUID());
    const details = { title: 'Update the pricing rules', note: null, authors: [], source: null };
    const times = { publishAt: null, until: null, timeZone: null };
    const update = { operation: 'update', projectId: inProject, namesSchema: false, ifMatch: null } as const;
    const item = () => ({ ...update, ...validated(contentOf()), expectedVersion: this.#versionIn(inProject) });
    await Promise.all([
      this.flush(),
      ...ids.map((requestId) => this.#execute(openChangeRequest, { requestId, ...details, ...times, items: [item()] })),
    ]);
    await Promise.all(ids.map((requestId) => this.#execute(withdrawChangeRequest, { requestId, note: null })));
  }

  async setPolicy(policy: SetRetention['policy']): Promise<void> {
    await this.#execute(setRetention, { projectId, policy });
  }

  async addWebhook(url: string): Promise<void> {
    const webhook = { projectId, webhookId, url, description: null, events: ['config.changed' as const] };
    await this.#execute(createWebhook, { ...webhook, secret: `whsec_${randomBytes(24).toString('base64')}` });
  }

  async removeWebhook(): Promise<void> {
    await this.#execute(deleteWebhook, { projectId, webhookId, ifMatch: null });
  }

  async prune(): Promise<void> {
    await this.app.get(HistoryPruner, { strict: false }).prune();
  }

  flush(): Promise<void> {
    return this.#consensus.waitForFlush(Deadline.after(60_000));
  }

  close(): Promise<void> {
    return this.app.close();
  }

  async #createConfigs(): Promise<void> {
    await eventually(
      'the cluster version is raised',
      () => this.#consensus.state.clusterVersion >= newestClusterVersion,
    );
    const schema = { schemaId, name: 'any', description: null, content: '{}', draft: '2020-12' };
    await this.#execute(createSchema, { ...schema, schemaUri: null, references: [], closure: [] });
    for (const [n, id] of [projectId, otherProjectId].entries()) {
      const apiKeyFields = { apiKeyHash: hashApiKey(apiKeyOf(n)), apiKeyHint: 'hint' };
      await this.#execute(createProject, { projectId: id, name: `shop-${n}`, description: null, ...apiKeyFields });
      await this.#execute(createConfig, { projectId: id, ...validated(smallContent()) });
    }
  }

  #versionIn(id: string): number {
    return this.#consensus.state.of(configs).get(id, key)?.version ?? 0;
  }

  #execute<Payload extends object, Result extends CommandResult>(
    command: CommandDefinition<Payload, Result>,
    payload: Payload,
  ): Promise<unknown> {
    const adminId = this.#consensus.state.of(users).find('email', 'admin@example.com')?.id ?? '';
    const id = randomUUID();
    return this.#consensus.execute(command, payload, {
      requestId: randomUUID(),
      trace: null,
      deadline: Deadline.after(600_000),
      idempotencyKey: null,
      ifMatch: null,
      ifNoneMatch: null,
      address: '127.0.0.1',
      fingerprint: id,
      actorId: adminId,
      commandId: id,
      apiKeyProjectId: null,
    });
  }
}
