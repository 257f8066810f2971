import { capWarnings } from '@config-guardian/values';
import type { Warning } from '@config-guardian/values';
import { reject } from '../problems/rejected';
import type { WarningsQuery } from './warnings.dto';

/** Holds the warnings of one HTTP request, and enforces its `strict` and `accept` parameters. */
export class WarningReport {
  #warnings: readonly Warning[] = [];
  #isOpen = true;

  constructor(private readonly query: WarningsQuery) {}

  get warnings(): readonly Warning[] {
    return this.#warnings;
  }

  get isStrict(): boolean {
    return this.query.strict === true;
  }

  get isOpen(): boolean {
    return this.#isOpen;
  }

  /** Replaces the warnings of any earlier validation attempt. Rejects a strict request with an unaccepted risk. */
  record(found: readonly Warning[]): void {
    if (!this.#isOpen) return;
    const warnings = capWarnings(found);
    this.#warnings = warnings;
    if (!this.isStrict) return;
    const risks = warnings.filter(({ level }) => level === 'risk');
    const refused = risks.find(({ code }) => !this.query.accept?.includes(code));
    if (!refused) return;
    const codes = [...new Set(risks.map(({ code }) => code))].join(',');
    const detail = `${refused.message} Nothing was written. If this is intended, repeat the request with accept=${codes}.`;
    reject('risky-change', { detail, warnings });
  }

  /** Ends the checks of a request that proposes several commands, because a refusal must precede the first one. */
  close(): void {
    this.#isOpen = false;
  }
}
