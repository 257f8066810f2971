// Untrusted schemas are compiled and run in this worker, one job at a time. The pool terminates the worker if a job
// takes too long. A job that has to compile first calls `nextPhase` afterwards, to start validation's own time limit.
// An "unknown string" stands for a template in a content: its type is `string`, but its text could be anything.
import { LRUCache } from 'lru-cache';
import { Rejected, reject } from '../../../common/problems/rejected';
import { handleJobs } from '../../../common/threads/thread-messages';
import { shorten } from '@config-guardian/values';
import { compileWithAjv, type Validate } from './ajv-engine';
import { resetStandIns, parseForEngine } from './exact-numbers';
import { compileWithHyperjump } from './hyperjump-engine';
import {
  compileOrReject,
  type LinkedSchema,
  type LinkRequest,
  linkSchema,
  MissingSchemas,
  toRejectionDetail,
} from './schema-compiler';
import { maxKeywords } from './schema-size';
import type {
  InspectRequest,
  ValidateManyRequest,
  ValidateRequest,
  ValidationReply,
  ValidationRequest,
} from './validation-messages';
import { hasUnknownStrings } from './unknown-strings';
import type { ValidationResult } from './validation.types';

const validatorCache = new LRUCache<string, Validate>({ max: 500 });

/**
 * Limits on the missing URIs in one reply. Truncating is safe: the caller repeats the request after adding the schemas
 * that it found, and no stored `$id` is longer than `maxUriLength`.
 */
const maxMissingUris = 1_000;
const maxUriLength = 2_000;

/** The first schema also compiles its meta-schema, which must not count towards the time limits of a job. */
const warmUpSchema = '{"type":"object","properties":{"name":{"type":"string"}}}';

void inspect({ kind: 'inspect', text: warmUpSchema, sources: [], isStored: false }).then(() =>
  handleJobs(handleRequest),
);

async function handleRequest(request: ValidationRequest, nextPhase: () => void): Promise<ValidationReply> {
  // Forget the exact numbers that the previous job parsed (see `exact-numbers.ts`).
  resetStandIns();
  try {
    return await handlers[request.kind](request as never, nextPhase);
  } catch (error) {
    if (error instanceof MissingSchemas)
      return {
        kind: 'schemas-missing',
        uris: error.uris.slice(0, maxMissingUris).map((uri) => shorten(uri, maxUriLength)),
        detail: toRejectionDetail(error.errors),
      };
    if (error instanceof Rejected && error.code === 'schema-invalid')
      return { kind: 'schema-refused', detail: error.detail };
    if (error instanceof RangeError) return { kind: 'stack-exhausted' };
    throw error;
  }
}

async function inspect({ text, sources, isStored }: InspectRequest): Promise<ValidationReply> {
  const linked = linkSchema({ text, sources, isTrusted: false });
  if (!isStored) requireWithinKeywordLimit(linked);
  await compile(linked);
  return {
    kind: 'inspected',
    draft: linked.draft,
    schemaUri: linked.schemaUri,
    references: linked.directReferences,
    closure: linked.closure,
    warnings: linked.warnings,
  };
}

function requireWithinKeywordLimit({ keywordCount }: LinkedSchema): void {
  if (keywordCount <= maxKeywords) return;
  const message =
    `has ${keywordCount} keywords, including the schemas that it references, but the limit is ${maxKeywords}. ` +
    'Describe similar fields once, with additionalProperties or items, or split the config.';
  reject('schema-invalid', { detail: `The schema ${message}`, errors: [{ pointer: '', keyword: '$schema', message }] });
}

async function validate(request: ValidateRequest, nextPhase: () => void): Promise<ValidationReply> {
  const validator = await validatorOf(request, nextPhase);
  if (!validator) return { kind: 'bundle-needed' };
  return { kind: 'verdict', verdict: validator(parseForEngine(request.content), request.maxErrors) };
}

async function validateMany(request: ValidateManyRequest, nextPhase: () => void): Promise<ValidationReply> {
  const { contents, maxErrors, budgetMs } = request;
  const validator = await validatorOf(request, nextPhase);
  if (!validator) return { kind: 'bundle-needed' };
  const deadline = performance.now() + budgetMs;
  const verdicts: ValidationResult[] = [];
  for (const content of contents) {
    try {
      verdicts.push(validator(parseForEngine(content), maxErrors));
    } catch (error) {
      // Stop here. The next request starts with this content, so the error will be attributed to it.
      if (verdicts.length > 0 && error instanceof RangeError) break;
      throw error;
    }
    if (performance.now() >= deadline) break;
  }
  return { kind: 'verdicts', verdicts };
}

/** Returns undefined if the schema is not cached and the request has no bundle. */
async function validatorOf(
  request: ValidateRequest | ValidateManyRequest,
  nextPhase: () => void,
): Promise<Validate | undefined> {
  const { bundle } = request;
  const contents = request.kind === 'validate' ? [request.content] : request.contents;
  const allowsUnknown = contents.some(hasUnknownStrings);
  const key = request.key !== null && allowsUnknown ? `${request.key} with unknown strings` : request.key;
  const cached = key === null ? undefined : validatorCache.get(key);
  const compileLinked = allowsUnknown ? compileForUnknownStrings : compile;
  const validator = cached ?? (bundle && (await compileLinked(linkSchema(linkRequest(bundle)))));
  if (validator && key !== null) validatorCache.set(key, validator);
  if (bundle) nextPhase();
  return validator;
}

const handlers = { inspect, validate, 'validate-many': validateMany };

function linkRequest({ root, references }: NonNullable<ValidateRequest['bundle']>): LinkRequest {
  return { text: root.text, sources: references, isTrusted: root.key !== null };
}

function compile(linked: LinkedSchema): Promise<Validate> {
  return compileOrReject(() =>
    linked.engine === 'ajv'
      ? compileWithAjv(linked.resources, linked.canInlineReferences)
      : compileWithHyperjump(linked.resources),
  );
}

/**
 * Only Hyperjump knows that an unknown string could have any text. Ajv is faster and goes first, although it checks the
 * marker text of an unknown string like any other. If Ajv accepts the content, a string is allowed in each such place.
 */
async function compileForUnknownStrings(linked: LinkedSchema): Promise<Validate> {
  const validate = await compile({ ...linked, engine: 'hyperjump' });
  if (linked.engine === 'hyperjump') return validate;
  const validateLiterally = await compile(linked);
  return (content, maxErrors) => {
    const result = validateLiterally(content, maxErrors);
    return result.valid || !hasUnknownStrings(JSON.stringify(content)) ? result : validate(content, maxErrors);
  };
}
