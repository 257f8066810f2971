import { Injectable } from '@nestjs/common';
import { LRUCache } from 'lru-cache';
import { PinoLogger } from 'nestjs-pino';
import { capWarnings, type Warning } from '@config-guardian/values';
import type { RequestContext } from '../../common/http/request-context';
import { WarningReport, type WriteTerms } from '../../common/http/warning-report';
import type { WarningsQuery } from '../../common/http/warnings.dto';
import { TimeSlicer } from '../../common/time-slicer';
import type { CheckedWrite, Submission, WarningScope, WarningSource } from './warning-source';
import { WriteInspection } from './write-inspection';
import { isSameConfig } from '../../common/config-name';

/** The share of a request's remaining time that the checks may take. A write must not time out because of them. */
const timeShare = 0.6;
const maxRememberedWarnings = 5_000;

/**
 * Finds the likely mistakes in config writes, after authorization and validation and before a command is proposed.
 * A controller wraps its work in `respond`, and the service calls `check`. Other writes, such as expiries, are not checked.
 */
@Injectable()
export class WriteWarnings {
  readonly #riskSources: WarningSource[] = [];
  /** These run last, because they share their deadline with the checks for risks. */
  readonly #hintSources: WarningSource[] = [];
  /** Warnings are not in the log, so only the node that found them can repeat them for a retried request. */
  readonly #byCommandId = new LRUCache<string, readonly Warning[]>({
    maxSize: maxRememberedWarnings,
    sizeCalculation: ({ length }) => length,
  });

  constructor(private readonly logger: PinoLogger) {}

  register(source: WarningSource): void {
    const sources = source.riskSubject === undefined ? this.#hintSources : this.#riskSources;
    sources.push(source);
  }

  /** Runs a route's write, and adds its warnings to the response. */
  async respond<Body extends object>(
    query: WarningsQuery,
    context: RequestContext,
    write: () => Promise<Body>,
  ): Promise<Body> {
    const report = new WarningReport(query);
    context.warningReport = report;
    const body = await write();
    const isRepeatable = context.idempotencyKey !== null;
    const firstWarnings = isRepeatable ? this.#byCommandId.get(context.commandId) : undefined;
    const warnings = firstWarnings ?? report.warnings;
    if (warnings.length === 0) return body;
    if (isRepeatable && context.deadline.hasProposed) this.#byCommandId.set(context.commandId, warnings);
    return { ...body, warnings };
  }

  /** Records the warnings for the response. Rejects with `risky-change` if a risk is not accepted. */
  async check(writes: readonly CheckedWrite[], submission: Submission, context: RequestContext): Promise<void> {
    const report = context.warningReport;
    if (!report?.isOpen) return;
    const found = this.#needsInspection(writes, submission) ? await this.find(writes, submission, context) : [];
    const isRollback = submission.isRollback || writes.every(({ targetVersion }) => targetVersion !== undefined);
    report.record(found, termsOf({ ...submission, isRollback }));
  }

  /** Spares the most frequent write, an ordinary update of one config, the setup of an inspection. */
  #needsInspection(writes: readonly CheckedWrite[], submission: Submission): boolean {
    const [write] = writes;
    if (!write || writes.length > 1 || submission.changeRequest) return true;
    const scope = { emergency: submission.emergency, includesHints: submission.isDryRun === true };
    const applies = (source: WarningSource): boolean => source.appliesTo(write, scope);
    return this.#riskSources.some(applies) || this.#hintSources.some(applies);
  }

  async find(
    writes: readonly CheckedWrite[],
    submission: Submission,
    context: RequestContext,
  ): Promise<readonly Warning[]> {
    const scope = toScope(submission, context);
    const risks = await this.#findWith(this.#riskSources, writes, submission, scope);
    const hints = await this.#findWith(this.#hintSources, writes, submission, scope);
    return capWarnings([...risks, ...hints]);
  }

  async #findWith(
    sources: readonly WarningSource[],
    writes: readonly CheckedWrite[],
    submission: Submission,
    scope: WarningScope,
  ): Promise<readonly Warning[]> {
    const inspection = this.#inspect(sources, () => scope);
    const slicer = new TimeSlicer();
    for (const write of writes) {
      const planned = submission.undoPlan?.find((item) => isSameConfig(item, write))?.planned;
      await inspection.add(planned ? { ...write, planned } : write);
      if (slicer.isOver) await slicer.next();
    }
    return inspection.finish();
  }

  /** For any number of writes, each of which gets its own deadline from `createContext`. */
  inspectSeries(submission: Submission, createContext: () => RequestContext): WriteInspection {
    return this.#inspect([...this.#riskSources, ...this.#hintSources], () => toScope(submission, createContext()));
  }

  #inspect(sources: readonly WarningSource[], createScope: () => WarningScope): WriteInspection {
    const logFailure = (err: unknown): void => this.logger.warn({ err }, 'could not check a write for warnings');
    return new WriteInspection(sources, createScope, logFailure);
  }
}

export const termsOf = ({ isDryRun, emergency, isRollback, confirm }: Submission): WriteTerms => ({
  isDryRun,
  isRecovery: Boolean(emergency) || isRollback,
  confirm,
});

function toScope(
  { emergency, changeRequest, isPromotion, isRollback, isDryRun }: Submission,
  context: RequestContext,
): WarningScope {
  const deadline = context.deadline.forStep(context.deadline.remainingMs * timeShare);
  const includesHints = isDryRun === true;
  return { emergency, changeRequest, isPromotion, isRollback, includesHints, context: { ...context, deadline } };
}
