import { Injectable, type OnModuleInit } from '@nestjs/common';
import { createWarning, type Warning } from '@config-guardian/values';
import { ConfigHistory } from '../../../content/configs/history/config-history';
import { lastChangeIndexOf } from '../../../content/configs/config.rules';
import { secretsEnabled } from '../../../content/secret-values/secret.rules';
import { findChangedSecrets } from '../../../content/secrets/changed-secrets';
import type { CheckedWrite, WarningScope } from '../../../content/write-gate/warning-source';
import { WriteWarnings } from '../../../content/write-gate/write-warnings';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { History } from '../../../storage/consensus/history';
import { lastVersionOf } from '../changeset.rules';
import { baseVersionOf } from '../../../content/configs/config-base.rules';

const rollbackSql = `SELECT FROM config_revisions
  WHERE project_id = $1 AND key = $2 AND version = $3 AND operation = 'rollback'`;

/** Warns about a return to an earlier version that its caller or reviewers probably do not expect. */
@Injectable()
export class RollbackWarnings implements OnModuleInit {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    private readonly configHistory: ConfigHistory,
    private readonly warnings: WriteWarnings,
  ) {}

  onModuleInit(): void {
    this.warnings.register({
      riskSubject: 'rotated secrets and earlier rollbacks',
      appliesTo: ({ targetVersion }) => targetVersion !== undefined,
      findInConfig: async (write, scope) => [
        ...(await this.#findRotatedSecrets(write, scope)),
        ...(await this.#findReversal(write, scope)),
      ],
    });
    // A promotion reports this itself, but its change request stores only the items.
    this.warnings.register({
      riskSubject: 'older values',
      appliesTo: (write, { changeRequest }) => changeRequest?.id !== undefined && this.#promotesOlderVersion(write),
      findInConfig: (write) => [
        createWarning('promotion-outdated', write, `${write.key} returns to older values of the base project.`),
      ],
    });
  }

  #promotesOlderVersion(write: CheckedWrite): boolean {
    const { baseVersion, planned, targetVersion, before, after } = write;
    if (!baseVersion || planned || targetVersion !== undefined || before === after) return false;
    return baseVersion < (baseVersionOf(this.consensus.state, write) ?? 0);
  }

  async #findRotatedSecrets(write: CheckedWrite, { context }: WarningScope): Promise<readonly Warning[]> {
    const { projectId, key, targetVersion, after } = write;
    if (targetVersion === undefined || !secretsEnabled(this.consensus.state, projectId)) return [];
    const target = await this.configHistory.revision(projectId, key, targetVersion, context);
    const period = { projectId, after: target.modIndex };
    const changedSecretsIn = await findChangedSecrets(this.consensus, this.history, period, context.deadline);
    return changedSecretsIn(after).map((secret) =>
      createWarning(
        'secret-rotated-since',
        { projectId, key, secret },
        `The secret ${secret} has changed since version ${targetVersion} of ${key}. A rollback does not restore the value of a secret.`,
      ),
    );
  }

  /** Rolling back by one version twice returns to the content that the first rollback removed. */
  async #findReversal(write: CheckedWrite, { context }: WarningScope): Promise<readonly Warning[]> {
    const { projectId, key, targetVersion, before, after } = write;
    const { state } = this.consensus;
    const version = lastVersionOf(state, write);
    if (targetVersion !== version - 1 || before === after) return [];
    const rows = await this.history.at(lastChangeIndexOf(state, projectId, key), context.deadline, (transaction) =>
      transaction.query<unknown[]>(rollbackSql, [projectId, key, version]),
    );
    if (rows.length === 0) return [];
    const message = `The last change to ${key} was a rollback from version ${targetVersion}. This returns to that version.`;
    return [createWarning('rollback-reversed', write, message)];
  }
}
