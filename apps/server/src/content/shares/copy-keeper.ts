import { Inject, Injectable } from '@nestjs/common';
import { hash, timingSafeEqual } from 'node:crypto';
import type { RequestContext } from '../../common/http/request-context';
import { reject, Rejected } from '../../common/problems/rejected';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { validateAndPropose } from '../../storage/consensus/validate-and-propose';
import { KeyComparison } from '../../storage/encryption/key-comparison';
import { findCopy } from '../configs/copies/copy.rules';
import type { ConfigEntity } from '../configs/tables/config.entity';
import { SecretValues } from '../secret-values/secret-values';
import { secretNamesOf, secretOf, secretsProjectOf } from '../secret-values/secret.rules';
import { secrets } from '../secret-values/secrets.table';
import { type CopiedSecret, keepCopy, type KeepCopy } from './commands/keep-copy.command';
import type { UnlinkConfig } from './commands/unlink-config.command';

const digestOf = (value: string): Buffer => hash('sha256', value, 'buffer');

/** Unlinks a config and keeps its value. It encrypts the owner's secrets for the consumer. */
@Injectable()
export class CopyKeeper {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly values: SecretValues,
    @Inject(KeyComparison) private readonly keys: Pick<KeyComparison, 'recheckIfNoUsableKey'>,
  ) {}

  async keep(link: UnlinkConfig, context: RequestContext): Promise<void> {
    await validateAndPropose(this.consensus, keepCopy, () => this.#prepare(link), context);
  }

  /** Rejects in the same cases as `keep`. */
  async check(link: UnlinkConfig, context: RequestContext): Promise<void> {
    const outcome = this.consensus.dryRun(keepCopy, await this.#prepare(link), context);
    if (outcome.status === 'rejected') throw new Rejected(outcome.code, outcome.detail);
  }

  async #prepare(link: UnlinkConfig): Promise<KeepCopy> {
    if (findCopy(this.consensus.state, link)?.secrets) await this.keys.recheckIfNoUsableKey();
    const { state, appliedIndex: checkedIndex } = this.consensus;
    const copy = findCopy(state, link);
    const copied = copy ? secretNamesOf(copy).map((name) => this.#copySecret(copy, name)) : [];
    return { ...link, secrets: copied, checkedIndex };
  }

  #copySecret(copy: ConfigEntity, name: string): CopiedSecret {
    const { state } = this.consensus;
    const { projectId } = copy;
    const value = this.values.decrypt(secretOf(state, secretsProjectOf(copy), name) ?? reject('secret-not-found'));
    const own = secretOf(state, projectId, name);
    if (own) {
      const isSameValue = timingSafeEqual(digestOf(this.values.decrypt(own)), digestOf(value));
      return { name, version: own.version, isSameValue };
    }
    // A deleted secret keeps its version.
    const version = (state.of(secrets).get(projectId, name)?.version ?? 0) + 1;
    return { name, version, sealed: this.values.encrypt({ projectId, name, version }, value) };
  }
}
