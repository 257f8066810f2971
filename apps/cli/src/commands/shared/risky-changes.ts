import { Option } from 'commander';
import type { Warning } from '@config-guardian/values';
import { abortCommand } from '../../terminal/command-error';
import { confirmIfInteractive } from '../../terminal/prompt';
import { printMessage } from '../../terminal/terminal-text';

export interface RiskOptions {
  readonly yes?: true;
  readonly strict?: true;
  readonly dryRun?: true;
}

export const yesOption = (): Option => new Option('--yes', 'Confirm a risky change, even with --strict');

/**
 * Prints the warnings about a change that is probably a mistake. Then asks on a terminal, or fails in strict mode.
 * Otherwise the change goes ahead, because scripts written for earlier releases may rely on it.
 */
export async function confirmRisks(
  warnings: readonly string[],
  options: RiskOptions,
  question = 'Continue?',
): Promise<void> {
  printMessage(warnings);
  if (warnings.length > 0) await confirmRisk(question, options);
}

/** Like `confirmRisks`, for a warning that is already printed. */
export async function confirmRisk(question: string, options: RiskOptions): Promise<void> {
  refuseIfStrict(options);
  if (options.yes || options.dryRun) return;
  if (!(await confirmIfInteractive(question))) abortCommand('failed', 'Nothing was changed.');
}

export const isStrict = ({ yes, strict }: RiskOptions): boolean =>
  !yes && (strict ?? !/^(?:|0|false)$/i.test(process.env['CG_STRICT'] ?? ''));

export function refuseIfStrict(options: RiskOptions): void {
  if (isStrict(options))
    abortCommand('failed', 'Nothing was changed, because of --strict or CG_STRICT. If this is intended, add --yes.');
}

/** The code is the one that the API returns, and the manual lists. */
export const formatWarning = ({ code, message }: Pick<Warning, 'code' | 'message'>): string =>
  `Warning: ${message} [${code}]`;
