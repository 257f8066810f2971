import { Injectable, type OnModuleInit } from '@nestjs/common';
import { mayHaveValueRisks, mayShrink } from '@config-guardian/values';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { secretNamesOf, secretsEnabled } from '../../secret-values/secret.rules';
import type { CheckedWrite } from '../../write-gate/warning-source';
import { WriteWarnings } from '../../write-gate/write-warnings';
import { consumerIdsOf, findSharedSecrets } from '../copies/shared-secret-warnings';
import { configs } from '../tables/configs.table';
import { hintJobs } from './hint-jobs';
import { riskJobs } from './risk-jobs';

/** Matches the canonical JSON of every empty value, including strings of escaped whitespace, and of a few others. */
const possiblyEmptyPattern = /^(?:null|\{\}|\[\]|(?:\{"\$template":)?"[\s\\fnrtu0b]*")/;

const mayReferToSecrets = ({ after }: CheckedWrite): boolean =>
  after !== null && (after.includes('$secret":') || after.includes('$template":'));

/** Registers the warnings that follow from a config's content before and after a write. */
@Injectable()
export class ContentWarnings implements OnModuleInit {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly warnings: WriteWarnings,
  ) {}

  onModuleInit(): void {
    this.warnings.register({
      riskSubject: 'lost content',
      appliesTo: ({ before, after }) =>
        before !== null && after !== null && (possiblyEmptyPattern.test(after) || mayShrink(before, after)),
      findInConfig: (write, { context }) => riskJobs.findLostContent(write, context.deadline),
    });
    this.warnings.register({
      riskSubject: 'passwords and placeholders',
      appliesTo: ({ key, before, after }) => after !== null && after !== before && mayHaveValueRisks(key, after),
      findInConfig: (write, { context, isPromotion, changeRequest }) => {
        // The source of a promotion and an open change request already hold the values.
        const isStored = isPromotion === true || changeRequest?.id !== undefined;
        return riskJobs.findValueRisks({ ...write, isStored }, context.deadline);
      },
    });
    this.warnings.register({
      riskSubject: 'missing secrets',
      appliesTo: (write) => mayReferToSecrets(write) && !secretsEnabled(this.consensus.state, write.projectId),
      findInConfig: (write, { context }) => riskJobs.findReferencesWithoutSecrets(write, context.deadline),
    });
    this.warnings.register({
      riskSubject: 'flags',
      appliesTo: ({ after }) => after !== null && after.includes('"$flag":'),
      findInConfig: (write, { context }) => riskJobs.findFlagRisks(write, context.deadline),
    });
    this.warnings.register({
      riskSubject: 'replaced secrets',
      appliesTo: (write) => this.#involvesSecrets(write),
      findInConfig: (write, { context }) =>
        riskJobs.findSecretRisks({ ...write, usedSecrets: this.#usedSecrets(write) }, context.deadline),
    });
    this.warnings.register({
      riskSubject: 'newly shared secrets',
      appliesTo: (write) => this.#involvesSecrets(write) && consumerIdsOf(this.consensus.state, write).length > 0,
      findInConfig: (write) => findSharedSecrets(this.consensus.state, write),
    });
    this.warnings.register({
      appliesTo: ({ before, after }, { includesHints }) => includesHints && after !== null && after !== before,
      findInConfig: (write, { context }) => hintJobs.findHints(write, context.deadline),
    });
  }

  #involvesSecrets(write: CheckedWrite): boolean {
    const { projectId, key, before, after } = write;
    const { state } = this.consensus;
    if (after === null || after === before) return false;
    if (state.of(configs).get(projectId, key)?.secrets) return true;
    return mayReferToSecrets(write) && secretsEnabled(state, projectId);
  }

  #usedSecrets({ projectId, key }: CheckedWrite): readonly string[] {
    return secretNamesOf(this.consensus.state.of(configs).get(projectId, key) ?? {});
  }
}
