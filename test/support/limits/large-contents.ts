/** Stays below the default MAX_CONTENT_BYTES of 1 MiB. */
const contentBytes = 950_000;

/** Two dimensions of an input. Each is within the limits, but their product is far beyond them. */
export interface Dimensions {
  /** The length of a field name. */
  readonly nameLength: number;
  /** The share of the remaining content size that values take up, from 0 to 1. */
  readonly fill: number;
}

/** Builds the canonical text of a content. Each `variant` (1 to 9) has the same shape but differs in every value. */
export type ContentShape = (dimensions: Dimensions, variant: number) => string;

export const repeated = (count: number, item: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => item(index)).join();

const countOf = ({ nameLength, fill }: Dimensions, itemBytes: number): number =>
  Math.floor(((contentBytes - nameLength) * fill) / itemBytes);

const underLongName = ({ nameLength }: Dimensions, inner: string, character = 'n'): string =>
  `{"${character.repeat(nameLength)}":${inner}}`;

/** Nests a value 99 levels deep, so that its own brackets reach the default MAX_DEPTH. */
const nestDeeply = (inner: string): string => `${'{"d":'.repeat(99)}${inner}${'}'.repeat(99)}`;

/** The secrets `long` and `short` exist: see `LargeState`. */
export const contentShapes = {
  'a long name over many fields': (size, variant) =>
    underLongName(size, `{${repeated(countOf(size, 12), (index) => `"f${index}":${variant}`)}}`),
  'a name that needs escapes over many numbers': (size, variant) =>
    underLongName(size, `[${repeated(countOf(size, 2), () => String(variant))}]`, '/'),
  'a long name over many numbers that JavaScript would round': (size, variant) =>
    underLongName(size, `[${repeated(countOf(size, 6), () => `${variant}e400`)}]`),
  'a long name over many references to unknown secrets': (size, variant) =>
    underLongName(size, `[${repeated(countOf(size, 24), (index) => `{"$secret":"s${variant}-${index}"}`)}]`),
  'a long name over many references to a short secret': (size, variant) =>
    underLongName(size, `[${variant},${repeated(countOf(size, 20), () => '{"$secret":"short"}')}]`),
  'many references to a long secret': (size, variant) =>
    `[${variant},${repeated(countOf(size, 19), () => '{"$secret":"long"}')}]`,
  'many short fields, each with an override': (size, variant) =>
    `{${repeated(countOf(size, 10), (index) => `"${index.toString(36)}_":${variant}`)}}`,
  'deep nesting over many numbers': (size, variant) =>
    nestDeeply(`[${repeated(countOf(size, 2), () => String(variant))}]`),
  'deep nesting over a string of many lines': (size, variant) =>
    nestDeeply(`["${`${variant}\\n`.repeat(countOf(size, 3))}"]`),
} satisfies Readonly<Record<string, ContentShape>>;

/** Rejects almost every value of these contents, so that there are as many errors as values. */
export const strictSchema = {
  items: { type: 'boolean' },
  additionalProperties: { items: { type: 'boolean' }, additionalProperties: { type: 'boolean' } },
};

/** Schemas that are large in the same two dimensions. */
export const schemaShapes: readonly ((dimensions: Dimensions) => string)[] = [
  (size) => `{"properties":${underLongName(size, `{${repeated(countOf(size, 14), (index) => `"typo${index}":1`)}}`)}}`,
  (size) => `{"properties":${underLongName(size, `{"allOf":[${repeated(countOf(size, 11), () => '{"type":1}')}]}`)}}`,
  (size) =>
    `{"$id":"https://example.com/${'n'.repeat(size.nameLength)}/","allOf":[${repeated(countOf(size, 18), (index) => `{"$ref":"s${index}"}`)}]}`,
  (size) => `{"items":{"required":[${repeated(countOf(size, 10), (index) => `"r${index}"`)}]}}`,
];
