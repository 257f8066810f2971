import type { Kind, Path, Placed } from '../json/json-tree';
import type { Rules } from './field-rules';

export interface FieldProps {
  readonly path: Path;
  /** The field name, or a generated label for list items and the root. */
  readonly label: string;
  readonly placed: Placed;
  readonly rules: Rules;
  readonly isRemovable?: boolean;
  /** The hint for a value that is not in the text yet. */
  readonly missing?: string | undefined;
  /** Whether the schema marks the value as sensitive. */
  readonly isConfidential?: boolean;
  /** Called when the input gains or loses focus. */
  readonly onUse?: (isInUse: boolean) => void;
}

/** `subschema` applies to the current value; `fullSubschema` covers every value allowed at this path. */
export type KindOfFieldProps = FieldProps & { readonly kinds: readonly Kind[]; readonly allRules: Rules };
