import { appendToken, isJsonObject, spellingDistance, metadataKeywords } from '@config-guardian/values';
import { shortenError } from '../../../common/problems/input-errors';
import { drafts, type ValidationError } from './validation.types';
import { dialectOf } from './dialect';
import { formatCheck } from './formats';
import type { SchemaNode } from './schema-graph';

/** Reports a keyword that is accepted but has no effect. */
export type SchemaWarning = ValidationError;

const maxWarnings = 20;

/** Annotations and identifiers, which are not expected to affect validation. */
const annotationKeywords: ReadonlySet<string> = new Set([
  '$schema',
  '$id',
  'id',
  '$anchor',
  '$dynamicAnchor',
  '$recursiveAnchor',
  '$vocabulary',
  '$comment',
  '$ref',
  '$dynamicRef',
  '$recursiveRef',
  'definitions',
  '$defs',
  ...metadataKeywords,
  'contentMediaType',
  'contentEncoding',
  'contentSchema',
]);
/** Extension keywords used by editors and OpenAPI. */
const extensionKeywords =
  /^(?:x-.*|markdown.*|.*Snippets|enumDescriptions|deprecationMessage|errorMessage|patternErrorMessage|doNotSuggest|suggestSortText|allowComments|allowTrailingCommas|tsType|example|externalDocs|xml|discriminator)$/;

/** Finds keywords that look like constraints but have no effect. Returns at most `maxWarnings`. */
export function schemaWarnings(nodes: Iterable<SchemaNode>): SchemaWarning[] {
  const warnings: SchemaWarning[] = [];
  for (const node of nodes) {
    for (const warning of warningsOf(node)) if (warnings.push(shortenError(warning)) === maxWarnings) return warnings;
  }
  return warnings;
}

function* warningsOf({ value, pointer, resource: { dialect } }: SchemaNode): Generator<SchemaWarning> {
  if (!isJsonObject(value)) return;
  const isReference = dialect.ignoresRefSiblings && typeof value['$ref'] === 'string';
  for (const keyword of Object.keys(value)) {
    const warn = (message: string): SchemaWarning => ({ pointer: appendToken(pointer, keyword), keyword, message });
    const isConstraint = dialect.keywords.has(keyword);
    if (isReference && isConstraint && keyword !== 'definitions') {
      yield warn(`is ignored: ${dialect.draft} ignores keywords next to $ref. Wrap the reference in allOf`);
    } else if (!isConstraint && !annotationKeywords.has(keyword) && !extensionKeywords.test(keyword)) {
      const supportingDrafts = drafts.filter((draft) => dialectOf(draft).keywords.has(keyword));
      yield warn(
        supportingDrafts.length > 0
          ? `is ignored: not supported in ${dialect.draft}, only in ${supportingDrafts.join(', ')}`
          : `is ignored: unknown keyword${suggestKeyword(keyword, dialect.keywords.keys())}`,
      );
    } else if (keyword === 'format' && typeof value[keyword] === 'string' && !formatCheck(value[keyword])) {
      yield warn(`is not checked: unknown format ${JSON.stringify(value[keyword])}`);
    }
  }
}

function suggestKeyword(keyword: string, knownKeywords: Iterable<string>): string {
  const [nearest] = [...knownKeywords]
    .map((name) => ({ name, distance: spellingDistance(keyword.toLowerCase(), name.toLowerCase()) }))
    .filter(({ name, distance }) => distance <= 2 && name.length >= distance + 2)
    .sort((a, b) => a.distance - b.distance);
  return nearest ? `. Did you mean ${nearest.name}?` : '';
}
