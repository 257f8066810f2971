import 'reflect-metadata';
import { randomUUID } from 'node:crypto';
import { updateConfig } from '../../apps/server/src/configs/commands/update-config.command';
import type { CommandDefinition, CommandResult } from '../../apps/server/src/consensus/command';
import { encodeEnvelope } from '../../apps/server/src/consensus/envelope';
import { StateMachine } from '../../apps/server/src/consensus/state-machine';
import { createRegistry } from '../../apps/server/src/features';
import { createConfig } from '../../apps/server/src/configs/commands/create-config.command';
import { createProject } from '../../apps/server/src/projects/commands/create-project.command';
import { openChangeRequest } from '../../apps/server/src/change-requests/commands/open-change-request.command';
import { createSchema } from '../../apps/server/src/schemas/commands/create-schema.command';
import { createFirstAdmin } from '../../apps/server/src/users/commands/create-first-admin.command';

const startTime = Date.UTC(2026, 0, 1);
const configCount = 1_000;
const validated = { projectId: 'shop', schemaId: 'any', closure: [{ schemaId: 'any', version: 1 }] };
const contentOf = (n: number): string => JSON.stringify({ text: String(n).padStart(388, '.') });

/** A state machine with one unprotected project that has a thousand 400-byte configs. */
export class RequestsLoad {
  /** Keeps few command outcomes: they cost the same for every command and would mask the measurement. */
  readonly #machine = new StateMachine(createRegistry(), { windowLength: 100 });
  #updates = 0;

  constructor() {
    this.#run(createFirstAdmin, { userId: 'root', email: 'root@example.com', passwordHash: '-' });
    this.#addProject('shop');
    const schema = { schemaId: 'any', name: 'any', description: null, content: '{}', draft: '2020-12' };
    this.#run(createSchema, { ...schema, schemaUri: null, references: [], closure: [] });
    for (let n = 0; n < configCount; n++)
      this.#run(createConfig, { ...validated, key: `key-${n}`, content: contentOf(n) });
  }

  /** Returns the CPU milliseconds spent applying the updates, excluding encoding. */
  update(count: number): number {
    const entries = Array.from({ length: count }, (_, offset) => {
      const n = this.#updates++;
      const update = { ...validated, key: `key-${n % configCount}`, content: contentOf(n), namesSchema: false };
      return this.#encode(updateConfig, { ...update, expectedVersion: null, ifMatch: null }, offset);
    });
    const before = process.cpuUsage();
    for (const data of entries) this.#apply(data);
    const { user, system } = process.cpuUsage(before);
    return (user + system) / 1_000;
  }

  /** Opens change requests in a new project. Each creates one config and has a 60-character title. */
  open(projectId: string, count: number): void {
    this.#addProject(projectId);
    for (let n = 0; n < count; n++) {
      const item = { ...validated, operation: 'create' as const, projectId, key: `key-${n}`, content: contentOf(n) };
      const details = { title: `Request ${n} `.padEnd(60, '.'), note: 'Because.', authors: [], source: null };
      const times = { publishAt: null, until: null, timeZone: null };
      const items = [{ ...item, expectedVersion: null }];
      this.#run(openChangeRequest, { requestId: randomUUID(), ...details, ...times, items });
    }
  }

  #addProject(projectId: string): void {
    const details = { name: projectId, description: null, apiKeyHash: `key of ${projectId}`, apiKeyHint: 'hint' };
    this.#run(createProject, { projectId, ...details });
  }

  #run<Payload extends object, Result extends CommandResult>(
    command: CommandDefinition<Payload, Result>,
    payload: Payload,
  ): void {
    this.#apply(this.#encode(command, payload));
  }

  #encode({ type, version }: Pick<CommandDefinition, 'type' | 'version'>, payload: object, offset = 0): Uint8Array {
    const birthIndex = this.#machine.position.index + offset;
    const id = `${type} ${birthIndex}`;
    const origin = { actor: type === 'user.create-first-admin' ? null : 'root', requestId: id, trace: null };
    return encodeEnvelope({ id, type, version, ...origin, fingerprint: id, birthIndex, payload });
  }

  #apply(data: Uint8Array): void {
    const index = this.#machine.position.index + 1;
    const { outcome } = this.#machine.apply({ index, term: 1, at: startTime + index, data });
    if (outcome?.status !== 'applied') throw new Error(`rejected: ${JSON.stringify(outcome)}`);
  }
}
