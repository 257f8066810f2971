import { Injectable } from '@nestjs/common';
import type { OnModuleInit } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { kidOf } from '../common/sealing';
import { ConsensusService } from '../consensus/consensus.service';
import type { LeaderTask } from '../consensus/leader-tasks';
import { LeaderTasks } from '../consensus/leader-tasks';
import { Keyring } from '../encryption/keyring';
import type { ResealSecrets } from './commands/reseal-secrets.command';
import { resealSecrets } from './commands/reseal-secrets.command';
import { secrets } from './secrets.table';
import { SecretValues } from './secret-values';

const lookMs = 5_000;
const atOnce = 20;

interface Found {
  /** Already re-encrypted with the newest key. */
  readonly items: ResealSecrets['items'][number][];
  /** The names of keys that this node does not have. */
  readonly lostKeys: Set<string>;
  count: number;
}

/** A leader task that re-encrypts secrets with the newest key, and logs when old keys can be removed. */
@Injectable()
export class SecretRenewal implements LeaderTask, OnModuleInit {
  readonly name = 're-encrypt secrets with the newest key';
  #lookedAt = 0;
  /** Used to avoid logging the same message repeatedly. */
  #said = '';

  constructor(
    private readonly consensus: ConsensusService,
    private readonly tasks: LeaderTasks,
    private readonly values: SecretValues,
    private readonly keyring: Keyring,
    private readonly logger: PinoLogger,
  ) {}

  onModuleInit(): void {
    this.tasks.register(this);
  }

  async perform(): Promise<void> {
    const { now, state } = this.consensus;
    const newestKey = this.keyring.rotationTarget;
    if (state.clusterVersion < (resealSecrets.since ?? 1) || now - this.#lookedAt < lookMs) return;
    if (newestKey === undefined) return;
    const { items, lostKeys, count } = this.#find(newestKey);
    if (items.length < atOnce) this.#lookedAt = now;
    if (items.length > 0) {
      this.#say('info', `re-encrypting secrets with the key "${newestKey}"`);
      await this.consensus.executeAsSystem(resealSecrets, { items });
    } else if (lostKeys.size > 0) {
      const keys = Array.from(lostKeys, (kid) => `"${kid}"`).join(', ');
      this.#say('warn', `some secrets are still encrypted with a key that is missing from SECRETS_KEYS: ${keys}`);
    } else if (count > 0) this.#say('info', `all secrets are encrypted with the key "${newestKey}"`);
  }

  #find(newestKey: string): Found {
    const found: Found = { items: [], lostKeys: new Set(), count: 0 };
    // Include soft-deleted projects, because they can be restored.
    for (const secret of this.consensus.state.withDeleted(secrets).all()) {
      if (secret.sealed === null) continue;
      found.count += 1;
      const kid = kidOf(secret.sealed);
      if (kid === newestKey) continue;
      const value = this.values.tryOpen(secret);
      const { projectId, name, version } = secret;
      if (value === undefined) found.lostKeys.add(kid);
      else found.items.push({ projectId, name, version, sealed: this.values.seal(secret, value) });
      if (found.items.length === atOnce) break;
    }
    return found;
  }

  #say(level: 'info' | 'warn', line: string): void {
    if (line !== this.#said) this.logger[level](line);
    this.#said = line;
  }
}
