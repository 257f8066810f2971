import type { Kind, Path, JsonNode } from '../../../json/json-tree';
import type { TextValue } from '../../../json/text-values';
import type { Subschema } from '../../schema/subschema';

export interface FieldProps {
  readonly path: Path;
  /** The field name, or a generated label for list items and the root. */
  readonly label: string;
  readonly json: JsonNode;
  readonly subschema: Subschema;
  readonly isRemovable?: boolean;
  /** The hint for a value that is not in the text yet. */
  readonly missingHint?: string | undefined;
  /** Whether the schema marks the value as sensitive. */
  readonly isConfidential?: boolean;
  /** Called when the input gains or loses focus. */
  readonly onFocusChange?: (isFocused: boolean) => void;
}

/** `subschema` applies to the current value; `fullSubschema` covers every value allowed at this path. */
export type TypedFieldProps = FieldProps & { readonly kinds: readonly Kind[]; readonly fullSubschema: Subschema };

export interface TextProps {
  /** Replaces the value with a string or a template. */
  readonly onTextChange: (value: TextValue) => void;
}
