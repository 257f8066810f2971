import { newestClusterVersion } from '../../../apps/server/src/common/release';
import { MachineWithLog } from '../../support/storage/state-machine';
import { LoggingMachine, type Step } from './replay-log';

export const schemaFields = {
  description: null,
  schemaUri: null,
  content: '{}',
  draft: '2020-12',
  references: [],
  closure: [],
};
export const anyVersion = { expectedVersion: null, ifMatch: null };
export const apiKeyOf = (projectId: string) => ({ apiKeyHash: `key of ${projectId}`, apiKeyHint: 'hint' });

/** A log that starts with the administrator `root`, the schema `s` and the project `p`. */
export class ScriptedLog {
  readonly #machine = new LoggingMachine();
  readonly #log = new MachineWithLog(this.#machine);

  constructor(clusterVersion = newestClusterVersion) {
    this.#machine.state.clusterVersion = clusterVersion;
    this.send('user.create-first-admin@1', { userId: 'root', email: 'root@example.com', passwordHash: '-' }, null);
    this.send('schema.create@1', { schemaId: 's', name: 's', ...schemaFields });
    this.createProject('p');
  }

  get steps(): readonly Step[] {
    return this.#machine.steps;
  }

  get index(): number {
    return this.#log.index;
  }

  /** Returns true if the command is applied. It is given by name, because exports move on to newer versions. */
  send(name: `${string}@${number}`, payload: object, actor: string | null = 'root'): boolean {
    const [type = '', version] = name.split('@');
    return this.#log.append({ type, version: Number(version) }, payload, { actor }).outcome?.status === 'applied';
  }

  createProject(projectId: string): void {
    this.send('project.create@1', { projectId, name: projectId, description: null, ...apiKeyOf(projectId) });
  }

  /** Opens the change request that a changeset with the same ID and `request: 'now'` publishes. */
  openTemporaryChange(requestId: string, change: object): void {
    const schedule = { publishAt: null, until: '2026-02-01T00:00:00.000Z', timeZone: null };
    this.send('request.open@2', { requestId, ...change, ...schedule, source: null, authors: [] });
  }
}
