// The one rule for writes: a change with a risk is refused unless the user accepts that risk, with a flag or at the
// prompt. Hints never refuse. The server finds most risks, and `cg` adds those that depend on git, files or arguments.
import { type Command, Option } from 'commander';
import { type Warning, type WarningCode, pluralize, warningLevels } from '@config-guardian/values';
import type { Query } from '../../api/api';
import { ApiError } from '../../api/api-error';
import { abortCommand, nothingChanged } from '../../terminal/command-error';
import { confirmOnTerminal, isInteractive } from '../../terminal/prompt';
import { printMessage } from '../../terminal/terminal-text';

/** The risks that only `cg` can see. The server does not know their codes. */
const localRiskCodes = [
  'candidate-in-use',
  'cipher-secret-outdated',
  'config-still-needed',
  'consumer-unprotected',
  'expiry-kept',
  'file-skipped',
  'override-created',
  'override-replaced',
  'project-in-use',
  'schema-edit-ignored',
  'schema-lost',
  'secret-kept',
  'temporary-list-replaced',
  'uncommitted-change-reverted',
] as const;

export type RiskCode = WarningCode | (typeof localRiskCodes)[number];

/** A risk or a hint, from the server or from `cg`. */
export interface Finding extends Omit<Warning, 'projectId'> {
  readonly projectId?: string;
  /** The alternatives to accepting it. A line that several findings share is printed once. */
  readonly advice?: readonly string[];
}

export const createRisk = (code: RiskCode, message: string, ...advice: readonly string[]): Finding => ({
  code,
  level: 'risk',
  message,
  advice,
});

/** A command's own advice, by the code of a finding. */
export type Advice = Readonly<Partial<Record<string, string>>>;

/** Adds a command's own advice to the findings that have one of the given codes. */
export const withAdvice = (findings: readonly Finding[], adviceByCode: Advice): readonly Finding[] =>
  findings.map((finding) => {
    const line = adviceByCode[finding.code];
    return line === undefined ? finding : { ...finding, advice: [...(finding.advice ?? []), line] };
  });

/** The code is the one that the API returns, and the manual lists. */
export const formatWarning = ({ code, message }: Pick<Warning, 'code' | 'message'>): string =>
  `Warning: ${message} [${code}]`;

export const acceptOption = (): Option =>
  new Option('--accept <codes>', 'Accept the risks with these comma-separated codes, such as config-emptied').argParser(
    (text: string, earlier: readonly string[] | undefined) => [...(earlier ?? []), ...text.split(/\s*,\s*/)],
  );

/** For commands whose `--yes` does not confirm the action itself. */
export const yesOption = (description = 'Accept all risks'): Option =>
  new Option('--yes', description).implies({ acceptsAll: true });

export const withRiskOptions = (command: Command): Command =>
  command.addOption(acceptOption()).option('--strict', 'Also refuse a change that could not be checked (CG_STRICT)');

/** Marks a command that undoes or rolls back. Nothing may delay it, so its risks are only reported. */
export const asRecovery = (command: Command): Command => command.setOptionValue('isRecovery', true);

export interface RiskOptions {
  readonly accept?: readonly string[];
  readonly acceptsAll?: true;
  readonly confirm?: true;
  readonly plain?: true;
  readonly strict?: true;
  readonly dryRun?: true;
  readonly emergency?: string;
  readonly isRecovery?: true;
}

const formatAcceptFlag = (codes: readonly string[]): string => `--accept ${codes.join(',')}`;

const describeAcceptance = (codes: readonly string[]): string =>
  `To accept the ${pluralize(codes.length, 'risk')}, add ${formatAcceptFlag(codes)}`;

/** Returns the findings that are not in `seen`, and adds them. A write repeats the warnings of its dry run. */
function takeNew(findings: readonly Finding[], seen: Set<string>): readonly Finding[] {
  return findings.filter(({ code, level, projectId, message }) => {
    const id = JSON.stringify([code, level, projectId, message]);
    const isNew = !seen.has(id);
    seen.add(id);
    return isNew;
  });
}

/** Shows and settles the risks of one run of a command. */
export class Risks {
  // These two hold the IDs of findings (see `takeNew`), so that each is printed once and asked about once.
  readonly #shown = new Set<string>();
  readonly #reviewed = new Set<string>();
  /** The codes of the risks that were found and accepted. */
  readonly #accepted = new Set<string>();
  readonly #dismissed = new Set<string>();
  /** The codes that would stop the real run. `finishDryRun` fails on them, after the command has shown its diff. */
  readonly #refusedInDryRun = new Set<string>();
  readonly #isStrict: boolean;
  #hasFailedCheck = false;

  constructor(
    private readonly options: RiskOptions,
    env: NodeJS.ProcessEnv,
    private readonly findAdvice: (finding: Finding) => Promise<readonly string[]>,
  ) {
    this.#isStrict = options.strict ?? !/^(?:|0|false)$/i.test(env['CG_STRICT'] ?? '');
  }

  /** Whether a risk with this code would lead to a question. */
  wouldAsk(code: RiskCode): boolean {
    return !this.options.dryRun && !this.#isAcceptedByFlag(code) && isInteractive();
  }

  /** Accepts a risk that the command knows to be none, for a reason that the server cannot see. */
  dismiss(code: WarningCode): void {
    this.#dismissed.add(code);
    this.#accepted.add(code);
  }

  /**
   * For a change in several steps: accepts `deletes-followed-config` from now on, unless a check has failed. The review
   * of the whole change has already covered the deletions. The server could not repeat that check for the last step,
   * and would reject it: the earlier steps make instances report their health, so it cannot ask them what they read.
   */
  settleDeletions(): void {
    if (!this.#hasFailedCheck) this.dismiss('deletes-followed-config');
  }

  /** Returns the flag that would accept these findings, or undefined if none is needed. */
  flagFor(findings: readonly Finding[]): string | undefined {
    const codes = this.#unacceptedCodes(findings);
    return codes.length === 0 ? undefined : formatAcceptFlag(codes);
  }

  /** Prints the findings that have not been printed yet. */
  async report(findings: readonly Finding[]): Promise<void> {
    const lines: string[] = [];
    for (const finding of takeNew(findings, this.#shown))
      lines.push(formatWarning(finding), ...(await this.findAdvice(finding)), ...(finding.advice ?? []));
    printMessage(lines.filter((line, position) => lines.lastIndexOf(line) === position));
  }

  /** Prints the findings. Asks about the risks that no flag accepts, or fails if there is no user to ask. */
  async review(findings: readonly Finding[]): Promise<void> {
    await this.report(findings);
    this.#hasFailedCheck ||= findings.some(({ code }) => code === 'not-checked');
    const codes = this.#unacceptedCodes(takeNew(findings, this.#reviewed));
    if (this.options.dryRun) for (const code of codes) this.#refusedInDryRun.add(code);
    else if (codes.length > 0) await this.#confirm(codes);
    for (const finding of findings) if (this.#isRisk(finding)) this.#accepted.add(finding.code);
  }

  /** Sends a write. If the server refuses it because of further risks, reviews those and sends it again. */
  async send<Body extends object | void>(write: (query: Query) => Promise<Body>, advice: Advice = {}): Promise<Body> {
    for (;;) {
      const query = this.#toQuery();
      try {
        const body = await write(query);
        await this.report((body as { readonly warnings?: readonly Warning[] } | undefined)?.warnings ?? []);
        return body;
      } catch (error) {
        if (!(error instanceof ApiError) || error.code !== 'risky-change') throw error;
        await this.review(withAdvice(error.warnings, advice));
        const hasAcceptedMore = this.#toQuery().accept !== query.accept;
        if (!hasAcceptedMore) throw error;
      }
    }
  }

  /** Fails a dry run if the real run would be refused. */
  finishDryRun(): void {
    const codes = [...this.#refusedInDryRun];
    if (codes.length > 0) abortCommand('failed', `The real run would be refused. ${describeAcceptance(codes)}`);
  }

  async #confirm(codes: readonly string[]): Promise<void> {
    if (!isInteractive()) abortCommand('failed', [nothingChanged, describeAcceptance(codes)]);
    if (!(await confirmOnTerminal('Continue?'))) abortCommand('failed', nothingChanged);
  }

  #isRisk({ code, level }: Finding): boolean {
    return level === 'risk' && (code !== 'not-checked' || this.#isStrict);
  }

  #unacceptedCodes(findings: readonly Finding[]): readonly string[] {
    const codes = findings.filter((finding) => this.#isRisk(finding)).map(({ code }) => code);
    return [...new Set(codes)].filter((code) => !this.#isAcceptedByFlag(code));
  }

  #isAcceptedByFlag(code: string): boolean {
    const { accept = [], acceptsAll, confirm, plain, emergency, isRecovery } = this.options;
    if (acceptsAll || isRecovery || emergency !== undefined) return true;
    if (code === 'config-shrunk' && confirm) return true;
    if (code === 'secret-replaced' && plain) return true;
    return accept.includes(code) || this.#dismissed.has(code);
  }

  #toQuery(): { readonly accept: string | undefined; readonly strict: true | undefined } {
    const { accept = [], acceptsAll } = this.options;
    // The server skips some checks for accepted codes, but rejects a code that it does not know.
    const flagged = Object.keys(warningLevels).filter((code) => acceptsAll || accept.includes(code));
    const found = [...this.#accepted].filter((code) => !localRiskCodes.some((local) => local === code));
    return { accept: [...new Set([...flagged, ...found])].join(',') || undefined, strict: this.#isStrict || undefined };
  }
}
