import { createExpiryRisk } from '@config-guardian/values';
import type { ApiSchemas } from '../../api/api-schemas';
import type { Context } from '../shared/command';
import { confirmRisk, formatWarning } from '../shared/risky-changes';
import type { ChangeOptions } from './change-options';
import { shortId } from './change-request';

type Previews = readonly Pick<ApiSchemas['DryRunItemDto'], 'expiryWarnings'>[];
type WarningContext = Pick<Context, 'out' | 'targetFlags'>;

const codesByKind = { 'takes-over': 'expiry-ended', 'brings-back': 'temporary-value-restored' } as const;

/** Prints the server's warnings about temporary values that lose their expiry, unless `--until` gives them a new one. */
export function warnAboutExpiries(
  { out, targetFlags }: WarningContext,
  items: Previews,
  { at, until }: ChangeOptions,
): void {
  if (until !== undefined) return;
  for (const { kind, message, undoIndex, unsetPath } of items.flatMap(({ expiryWarnings = [] }) => expiryWarnings))
    out.message([
      // With `unsetPath`, the code is on the line that `describeLostExpiries` adds.
      unsetPath === undefined ? formatWarning({ code: codesByKind[kind], message }) : `Warning: ${message}`,
      ...(at !== undefined && kind === 'takes-over'
        ? ['This does not apply if it expires before the scheduled time.']
        : []),
      ...(undoIndex === undefined ? [] : [`To keep the expiry, use this instead: cg undo ${undoIndex}${targetFlags}`]),
    ]);
}

/** Returns a warning for each temporary value whose expiry a write ends or moves without setting that value. */
export function describeLostExpiries(
  items: readonly Pick<ApiSchemas['DryRunItemDto'], 'projectId' | 'key' | 'expiryWarnings'>[],
  { until }: ChangeOptions,
): readonly string[] {
  return items.flatMap(({ projectId, key, expiryWarnings = [] }) =>
    expiryWarnings.flatMap(({ requestId, unsetPath }) => {
      if (unsetPath === undefined) return [];
      const risk = createExpiryRisk({ projectId, key, pointer: unsetPath, requestId }, until !== undefined);
      const advice = `Wait for that expiry, or first run: cg requests expire ${shortId({ id: requestId })}`;
      return [formatWarning(risk), advice];
    }),
  );
}

/** Asks before a rollback or restore makes a temporary value permanent. */
export async function confirmRevival(items: Previews, options: ChangeOptions): Promise<void> {
  const revives = items.some(({ expiryWarnings = [] }) => expiryWarnings.some(({ kind }) => kind === 'brings-back'));
  if (revives && options.until === undefined) await confirmRisk('Make the temporary value permanent?', options);
}
