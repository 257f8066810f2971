import { Injectable } from '@nestjs/common';
import { changeRequestsOf } from '../write-gate/change-request.rules';
import type { RequestItemEntity } from '../pending-changes/request-item.entity';
import type { Deadline } from '../../common/deadline';
import { reject } from '../../common/problems/rejected';
import { ConfigVersions } from '../configs/history/config-versions';
import { loadConfigsAfterExpiries } from '../configs/expired-configs';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { History } from '../../storage/consensus/history';
import { rejectUseByExpiry } from './commands/delete-secret.command';
import type { SecretName } from './commands/put-secret.command';
import { secretNamesIn } from '../secret-values/secret-references';
import { usesSecret } from '../secret-values/secret.rules';

/** The content of an item with a patch is only a preview, so the patch itself must name the secret. */
const itemsSql = `SELECT key, content FROM request_items
  WHERE index = $1 AND project_id = $2 AND has_templates AND strpos(coalesce(patch, content), $3) > 0`;

/** Finds uses of a secret by changes that are yet to come. Their contents are in PostgreSQL, which `apply` cannot read. */
@Injectable()
export class FutureUsage {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    private readonly versions: ConfigVersions,
  ) {}

  /** Rejects if an expiry will return to a promoted value with the secret, or a pending version with templates uses it. */
  async requireUnused({ projectId, name }: SecretName, deadline: Deadline): Promise<void> {
    const { state } = this.consensus;
    for (const config of await loadConfigsAfterExpiries(state, { projectId }, this.versions))
      if (config.afterExpiryOf && usesSecret(config, name)) rejectUseByExpiry(config.key, config.afterExpiryOf);
    const pending = [...changeRequestsOf(state, projectId)].filter((request) => request.state === 'open');
    for (const { id, contentIndex } of pending) {
      const items = await this.history.at(this.consensus.appliedIndex, deadline, (transaction) =>
        transaction.query<Pick<RequestItemEntity, 'key' | 'content'>[]>(itemsSql, [contentIndex, projectId, name]),
      );
      const item = items.find(({ content }) => secretNamesIn(content ?? '', true).includes(name));
      if (item) reject('secret-in-use', `${item.key} uses it in the change request ${id}. Withdraw that first.`);
    }
  }
}
