// Gets the server's warnings about a write from a dry run, and asks for confirmation before the risky ones.
import type { Warning, WarningCode } from '@config-guardian/values';
import type { Query } from '../../api/api';
import { ApiError } from '../../api/api-error';
import type { ApiSchemas } from '../../api/api-schemas';
import type { Context } from '../shared/command';
import { confirmRisks, formatWarning } from '../shared/risky-changes';
import type { ChangeOptions } from './change-options';
import { findLocalWarnings } from './local-warnings';
import { type PlannedWrite, confirmRepeats, findRepeats, isAboutRepeat } from './stages/halted-changes';

type WarningContext = Pick<Context, 'api' | 'out' | 'targetFlags'>;

/** How a command treats warnings. */
export interface WarningPolicy {
  /**
   * Whether a risk of release 0.7.0 needs confirmation. A repeat of a halted change always does, and so does any later
   * risk.
   */
  readonly isRisk?: (warning: Warning) => boolean;
  /** Whether a flag already says that this is intended. */
  readonly isIntended?: (warning: Warning) => boolean;
  /** Says how this command stores a whole text as a template. */
  readonly templateAdvice?: string;
  /** Says how this command stores fields as secrets. */
  readonly secretsAdvice?: string | undefined;
}

export const hasCode =
  (...codes: readonly WarningCode[]) =>
  ({ code }: Warning): boolean =>
    codes.some((each) => each === code);

/** The risks of release 0.7.0. Each command refuses only some of them, and its exit codes are frozen. Never add one. */
const isReleasedRisk = hasCode(
  'config-emptied',
  'secret-replaced',
  'reference-unresolved',
  'halted-change-repeated',
  'rotation-halted',
  'rollout-interrupted',
  'expiry-changed',
  'temporary-value-restored',
  'secret-rotated-since',
  'rollback-reversed',
  'undo-incomplete',
  'promotion-incomplete',
  'promotion-outdated',
  'replaced-text-returns',
  'not-checked',
);

/** Every other code follows the server's level, even if this build does not know it. */
const isLaterRisk = (warning: Warning): boolean => warning.level === 'risk' && !isReleasedRisk(warning);

/** Release 0.6.0 accepts the cases without `secret`: a new unresolved reference, and a template without placeholders. */
export const losesSecret = (warning: Warning): boolean =>
  hasCode('secret-replaced', 'reference-unresolved')(warning) && warning.secret !== undefined;

export const replacesSecret = (warning: Warning): boolean => warning.code === 'secret-replaced' && losesSecret(warning);

export const losesContent = (warning: Warning): boolean => hasCode('config-emptied')(warning) || losesSecret(warning);

/** Commands report these from the detailed fields of a preview, such as `expiryWarnings`, which older nodes have too. */
const isReportedFromPreview = hasCode(
  'expiry-changed',
  'expiry-ended',
  'temporary-value-restored',
  'undo-incomplete',
  'promotion-incomplete',
  'promotion-outdated',
);

/** Changes nothing, but a node without warnings rejects it. Its response would otherwise look like a clean result. */
export const warningsProbe: Query = { strict: false };

export const lacksWarnings = (error: unknown): boolean =>
  error instanceof ApiError && error.errors.some(({ parameter }) => parameter === 'strict');

/** `items` are the same writes as one changeset, or undefined if they do not fit in one. */
export async function findWarnings(
  context: WarningContext,
  items: readonly ApiSchemas['ChangesetItemRequestDto'][] | undefined,
  writes: readonly PlannedWrite[],
  options: ChangeOptions,
): Promise<readonly Warning[]> {
  const reported = items?.length ? await fetchWarnings(context, items) : undefined;
  return withLocalFallback(context, reported, writes, options);
}

/** Returns the warnings that the server `reported`. If it could not check everything, applies its rules locally. */
export async function withLocalFallback(
  context: WarningContext,
  reported: readonly Warning[] | undefined,
  writes: readonly PlannedWrite[],
  options: ChangeOptions,
): Promise<readonly Warning[]> {
  if (reported && !reported.some(hasCode('not-checked')))
    return reported.filter((warning) => !isReportedFromPreview(warning));
  const local = [...(await findLocalWarnings(context.api, writes)), ...(await findRepeats(context, writes, options))];
  const laterRisks = (reported ?? [])
    .filter(isLaterRisk)
    .filter(({ code }) => !local.some((each) => each.code === code));
  return [...local, ...laterRisks];
}

/** Returns undefined if the server does not judge the items. The write that follows reports any error in them. */
async function fetchWarnings(
  { api }: WarningContext,
  items: readonly ApiSchemas['ChangesetItemRequestDto'][],
): Promise<readonly Warning[] | undefined> {
  const body = { title: 'Preview', dryRun: true, items };
  try {
    const dryRun = await api.check<ApiSchemas['ChangesetDryRunDto']>('/v1/changesets', body, {
      query: warningsProbe,
      retryTimeoutMs: 0,
    });
    const hasInvalidItem = dryRun.items.some(({ version }) => version === null);
    return hasInvalidItem ? undefined : (dryRun.warnings ?? []);
  } catch (error) {
    if (error instanceof ApiError) return undefined;
    throw error;
  }
}

/** Prints the warnings that need no confirmation, and returns the lines of the others. Skips repeats. */
export function printHints(
  { out }: Pick<Context, 'out'>,
  warnings: readonly Warning[],
  { isRisk = () => false, isIntended = () => false, templateAdvice, secretsAdvice }: WarningPolicy,
): readonly string[] {
  const shown = warnings.filter((warning) => !isAboutRepeat(warning) && !isIntended(warning));
  const needsConfirmation = (warning: Warning): boolean => isRisk(warning) || isLaterRisk(warning);
  const hints = shown.filter((warning) => !needsConfirmation(warning));
  out.message(hints.map(formatWarning));
  const isTextWithPlaceholder = hints.filter(hasCode('placeholder-unresolved')).some(({ pointer }) => pointer === '');
  if (templateAdvice && isTextWithPlaceholder) out.message(`To store a whole text as a template, ${templateAdvice}`);
  if (secretsAdvice && hints.some(hasCode('plain-password')))
    out.message(`To store such fields as secrets, ${secretsAdvice}`);
  return shown.filter(needsConfirmation).map(formatWarning);
}

export async function confirmWarnings(
  context: WarningContext,
  warnings: readonly Warning[],
  options: ChangeOptions,
  policy: WarningPolicy = {},
): Promise<void> {
  await confirmRisks(printHints(context, warnings, policy), options);
  await confirmRepeats(context, warnings, options);
}
