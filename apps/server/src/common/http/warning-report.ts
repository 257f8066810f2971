import { capWarnings, type Warning, type WarningCode } from '@config-guardian/values';
import { reject } from '../problems/rejected';
import type { WarningsQuery } from './warnings.dto';

/** The properties of a write that decide whether its risks refuse it. */
export interface WriteTerms {
  readonly isDryRun?: boolean | undefined;
  /** True for an undo, a rollback and an emergency change, which nothing may delay. */
  readonly isRecovery?: boolean | undefined;
  /** The body's `confirm`, which accepts `config-shrunk`. */
  readonly confirm?: boolean | null | undefined;
}

/** Holds the warnings of one HTTP request, and refuses its write if it has a risk that the request does not accept. */
export class WarningReport {
  #warnings: readonly Warning[] = [];
  #isOpen = true;

  constructor(private readonly query: WarningsQuery) {}

  get warnings(): readonly Warning[] {
    return this.#warnings;
  }

  get isOpen(): boolean {
    return this.#isOpen;
  }

  accepts(code: WarningCode): boolean {
    return this.query.accept?.includes(code) ?? false;
  }

  /** Replaces the warnings of any earlier validation attempt. Rejects with `risky-change` if a risk is not accepted. */
  record(found: readonly Warning[], terms: WriteTerms = {}): void {
    if (!this.#isOpen) return;
    const warnings = capWarnings(found);
    this.#warnings = warnings;
    const risks = warnings.filter((warning) => this.#needsAcceptance(warning, terms));
    const refused = risks.find(({ code }) => !this.query.accept?.includes(code));
    if (!refused) return;
    const codes = [...new Set(risks.map(({ code }) => code))].join(',');
    const detail =
      `${refused.message} Nothing was written. If this is intended, repeat the request with accept=${codes}. ` +
      'To accept a risk with cg, upgrade it to 0.10.0 or later.';
    reject('risky-change', { detail, warnings });
  }

  /** Ends the checks of a request that proposes several commands, because a refusal must precede the first one. */
  close(): void {
    this.#isOpen = false;
  }

  #needsAcceptance({ code, level }: Warning, { isDryRun, isRecovery, confirm }: WriteTerms): boolean {
    const isStrict = this.query.strict === true;
    if (level === 'hint' || isRecovery) return false;
    if (isDryRun && !isStrict) return false;
    if (code === 'not-checked') return isStrict;
    return !(code === 'config-shrunk' && confirm);
  }
}
