import type { ApiSchemas } from '../../api/api-schemas';
import type { Context } from '../shared/command';
import { confirmRisk } from '../shared/risky-changes';
import type { ChangeOptions } from './change-options';
import { shortId } from './change-request';

type Previews = readonly Pick<ApiSchemas['DryRunItemDto'], 'expiryWarnings'>[];
type WarningContext = Pick<Context, 'out' | 'targetFlags'>;

/** Prints the server's warnings about temporary values that lose their expiry, unless `--until` gives them a new one. */
export function warnAboutExpiries(
  { out, targetFlags }: WarningContext,
  items: Previews,
  { at, until }: ChangeOptions,
): void {
  if (until !== undefined) return;
  for (const { kind, message, undoIndex } of items.flatMap(({ expiryWarnings = [] }) => expiryWarnings))
    out.message([
      `Warning: ${message}`,
      ...(at !== undefined && kind === 'takes-over'
        ? ['This does not apply if it expires before the scheduled time.']
        : []),
      ...(undoIndex === undefined ? [] : [`To keep the expiry, use this instead: cg undo ${undoIndex}${targetFlags}`]),
    ]);
}

/** Returns a warning for each temporary value whose expiry a write ends or moves without setting that value. */
export function describeLostExpiries(
  items: readonly Pick<ApiSchemas['DryRunItemDto'], 'key' | 'expiryWarnings'>[],
  { until }: ChangeOptions,
): readonly string[] {
  const effect = until === undefined ? 'ends' : 'moves';
  return items.flatMap(({ key, expiryWarnings = [] }) =>
    expiryWarnings.flatMap(({ requestId, unsetPath }) => {
      if (unsetPath === undefined) return [];
      const subject = unsetPath === '' ? `other lines of ${key}` : `${key}#${unsetPath}`;
      return (
        `Warning: This change also ${effect} the expiry of ${subject}, which it does not set. ` +
        `Wait for that expiry, or first run: cg requests expire ${shortId({ id: requestId })}`
      );
    }),
  );
}

/** Asks before a rollback or restore makes a temporary value permanent. */
export async function confirmRevival(items: Previews, options: ChangeOptions): Promise<void> {
  const revives = items.some(({ expiryWarnings = [] }) => expiryWarnings.some(({ kind }) => kind === 'brings-back'));
  if (revives && options.until === undefined) await confirmRisk('Make the temporary value permanent?', options);
}
