import type { Kind } from '../../json/json-tree';
import { alternativesIn, choicesIn, declaredKinds, followReference, type Subschema } from './subschema';

export type LiteralKind = Extract<Kind, 'number' | 'boolean'>;

const literalKinds: readonly LiteralKind[] = ['number', 'boolean'];

/** The types that the schema allows in addition to string. Empty if it does not allow a string. */
export function inferableKinds(subschema: Subschema): readonly LiteralKind[] {
  if (choicesIn(subschema)) return [];
  const declared = declaredKinds(followReference(subschema));
  const allowed =
    declared.length > 0
      ? declared
      : alternativesIn(subschema).flatMap((branch) => declaredKinds(followReference(branch)));
  if (allowed.length === 0) return literalKinds;
  return allowed.includes('string') ? literalKinds.filter((kind) => allowed.includes(kind)) : [];
}

/**
 * Parses the text as a number or boolean, and returns it as JSON. Leading zeros and exponents suggest an identifier
 * such as a hash, so they are not parsed.
 */
export function parseLiteral(
  text: string,
  allowed: readonly LiteralKind[],
): { readonly kind: LiteralKind; readonly json: string } | undefined {
  const json = text.trim().toLowerCase();
  const kind = /^(?:true|false)$/.test(json)
    ? 'boolean'
    : /^-?(?:0|[1-9]\d*)(?:\.\d+)?$/.test(json)
      ? 'number'
      : undefined;
  return kind && allowed.includes(kind) ? { kind, json } : undefined;
}
