import { appendToken, isJsonObject } from '@config-guardian/values';
import { shortenError } from '../../common/problems/input-errors';
import { drafts } from './validation.types';
import type { ValidationError } from './validation.types';
import { dialectOf } from './dialect';
import { formatCheck } from './formats';
import type { SchemaNode } from './schema-graph';

/** Like an error, but for a keyword that is accepted and has no effect. */
export type SchemaWarning = ValidationError;

const mostWarnings = 20;

/** Keywords that describe or identify. Nobody expects them to affect validation. */
const descriptive: ReadonlySet<string> = new Set([
  ...['$schema', '$id', 'id', '$anchor', '$dynamicAnchor', '$recursiveAnchor', '$vocabulary', '$comment'],
  ...['$ref', '$dynamicRef', '$recursiveRef', 'definitions', '$defs', 'title', 'description', 'default', 'examples'],
  ...['deprecated', 'readOnly', 'writeOnly', 'contentMediaType', 'contentEncoding', 'contentSchema'],
]);
/** Keywords of editors and OpenAPI. */
const ofOthers =
  /^(?:x-.*|markdown.*|.*Snippets|enumDescriptions|deprecationMessage|errorMessage|patternErrorMessage|doNotSuggest|suggestSortText|allowComments|allowTrailingCommas|tsType|example|externalDocs|xml|discriminator)$/;

/** Finds keywords that look like rules but have no effect, in all schemas of a document. The first 20. */
export function schemaWarnings(nodes: Iterable<SchemaNode>): SchemaWarning[] {
  const warnings: SchemaWarning[] = [];
  for (const node of nodes) {
    for (const warning of warningsOf(node)) if (warnings.push(shortenError(warning)) === mostWarnings) return warnings;
  }
  return warnings;
}

function* warningsOf({ value, pointer, resource: { dialect } }: SchemaNode): Generator<SchemaWarning> {
  if (!isJsonObject(value)) return;
  const isReference = dialect.refStandsAlone && typeof value['$ref'] === 'string';
  for (const keyword of Object.keys(value)) {
    const warn = (message: string): SchemaWarning => ({ pointer: appendToken(pointer, keyword), keyword, message });
    const isRule = dialect.keywords.has(keyword);
    if (isReference && isRule && keyword !== 'definitions') {
      yield warn(`is ignored: beside $ref ${dialect.draft} applies nothing. Put the reference into allOf`);
    } else if (!isRule && !descriptive.has(keyword) && !ofOthers.test(keyword)) {
      const others = drafts.filter((draft) => dialectOf(draft).keywords.has(keyword));
      yield warn(
        others.length > 0
          ? `is ignored: ${dialect.draft} does not know it, but ${others.join(', ')}`
          : `is ignored: JSON Schema does not know it${hint(keyword, dialect.keywords.keys())}`,
      );
    } else if (keyword === 'format' && typeof value[keyword] === 'string' && !formatCheck(value[keyword])) {
      yield warn(`is not checked: the format ${JSON.stringify(value[keyword])} is not known here`);
    }
  }
}

function hint(keyword: string, known: Iterable<string>): string {
  const [nearest] = [...known]
    .map((name) => ({ name, differs: difference(keyword.toLowerCase(), name.toLowerCase()) }))
    .filter(({ name, differs }) => differs <= 2 && name.length >= differs + 2)
    .sort((a, b) => a.differs - b.differs);
  return nearest ? `. Did you mean ${nearest.name}?` : '';
}

/** The distance between the first and the last differing character, in the longer text. */
function difference(a: string, b: string): number {
  const longer = Math.max(a.length, b.length);
  const shorter = Math.min(a.length, b.length);
  let begin = 0;
  while (begin < shorter && a[begin] === b[begin]) begin++;
  let end = 0;
  while (end < shorter - begin && a.at(-1 - end) === b.at(-1 - end)) end++;
  return longer - begin - end;
}
