import { hasTemplates, type SecretVersionsField } from '../secret-values/secret.rules';

/** Revisions record their templates in `hasTemplates`, and current configs in `secrets`. */
interface DiffSide extends SecretVersionsField {
  readonly content: string | null;
  readonly hasTemplates?: boolean | null | undefined;
}

export interface PlainDataMark {
  readonly isPlainData?: true;
}

/**
 * Marks a diff whose `$template` values are plain data. The new content takes precedence, so that a reviewer never
 * mistakes a new template for plain data.
 */
export function plainDataMarkOf(
  after: DiffSide | null | undefined,
  before: DiffSide | null | undefined,
): PlainDataMark {
  const side = [after, before].find((each) => each?.content?.includes('"$template":'));
  return side && !side.hasTemplates && !hasTemplates(side) ? { isPlainData: true } : {};
}
