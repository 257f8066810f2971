import { LRUCache } from 'lru-cache';
import { JsonText, type JsonValue, maxQuotedLength, parseStored, RawNumber } from '@config-guardian/values';
import { Rejected } from '../../../common/problems/rejected';
import { compileWithAjv, type Validate } from './ajv-engine';
import { resetStandIns } from './exact-numbers';
import { linkSchema, MissingSchemas } from './schema-compiler';
import type { SchemaBundle, ValidationResult } from './validation.types';

/** Compiling a schema of this size takes some tens of milliseconds, once per version. */
const maxSchemaCharacters = 8 * 1024;
const maxContentCharacters = 64 * 1024;
/**
 * The limit on the worst-case work: the number of subschemas times the number of values. This much work takes some
 * tens of milliseconds.
 */
const maxWork = 500_000;

interface CheapSchema {
  readonly validate: Validate;
  readonly cost: number;
}

/**
 * Validates on the calling thread when that is provably fast: the schema has no pattern, expensive format or cycle, so
 * its cost per value (`SchemaAnalysis.cost`) is finite, and the content is small enough for that cost.
 */
export class FastPath {
  /** `false` marks a schema that must be run in a worker. */
  private readonly cache = new LRUCache<string, CheapSchema | false>({ max: 2000 });

  /** Returns the result, or undefined if the validation must run in a worker. */
  validate(
    key: string | null,
    bundle: SchemaBundle,
    content: JsonValue,
    maxErrors: number,
  ): ValidationResult | undefined {
    if (key === null) return undefined;
    let schema = this.cache.get(key);
    if (schema === undefined) {
      schema = compileIfCheap(bundle);
      this.cache.set(key, schema);
    }
    if (!schema || isLong(content)) return undefined;
    const value = content instanceof JsonText ? parseStored(content.text) : content;
    return isSmallEnough(value, maxWork / schema.cost) ? schema.validate(value, maxErrors) : undefined;
  }
}

function compileIfCheap({ root, references }: SchemaBundle): CheapSchema | false {
  const characters = references.reduce((sum, { text }) => sum + text.length, root.text.length);
  if (characters > maxSchemaCharacters) return false;
  resetStandIns();
  try {
    const linked = linkSchema({ text: root.text, sources: references, isTrusted: true });
    const { cost, resources, canInlineReferences } = linked;
    return cost < maxWork && { validate: compileWithAjv(resources, canInlineReferences), cost };
  } catch (error) {
    // The worker will hit the same error and report it, so that errors do not depend on which path was taken.
    if (error instanceof Rejected || error instanceof MissingSchemas || error instanceof Error) return false;
    throw error;
  }
}

const isLong = (content: JsonValue): boolean =>
  content instanceof JsonText && content.text.length > maxContentCharacters;

/**
 * Whether the content is small enough for the calling thread. Long pointers also disqualify it: the engine builds the
 * full pointer of every error, which costs the length of a field name times the number of values under that field.
 */
function isSmallEnough(content: JsonValue, maxValues: number): boolean {
  let values = 0;
  let characters = 0;
  const stack: JsonValue[] = [content];
  const pointerLengths = [0];
  for (let value = stack.pop(); value !== undefined; value = stack.pop()) {
    const pointerLength = pointerLengths.pop() ?? 0;
    if (++values > maxValues || characters > maxContentCharacters || pointerLength > maxQuotedLength) return false;
    if (typeof value === 'string') characters += value.length;
    if (typeof value !== 'object' || value === null) continue;
    if (value instanceof RawNumber) return false;
    const names = Array.isArray(value) ? [] : Object.keys(value);
    const items = Array.isArray(value) ? (value as readonly JsonValue[]) : (Object.values(value) as JsonValue[]);
    if (items.length > maxValues) return false;
    for (const name of names) characters += name.length;
    for (const [index, item] of items.entries()) {
      stack.push(item);
      pointerLengths.push(pointerLength + 1 + (names[index]?.length ?? 1));
    }
  }
  return characters <= maxContentCharacters;
}
