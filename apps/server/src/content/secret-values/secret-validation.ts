// A content can use a secret in two ways:
// - A reference, `{"$secret":"name"}`, stands for the whole value. Validation replaces the reference with a string.
// - A template, `{"$template":"db://{{secret name}}@host"}`, has placeholders. Validation "hides" the template, so that
//   the schema sees only a string of unknown text.
// The caller decides `hasTemplates` for a whole content (see `decideTemplates`). If it is false, each `$template` in
// the content is plain data.
import { Injectable } from '@nestjs/common';
import { isDeepStrictEqual } from 'node:util';
import { JsonText, templateFilters } from '@config-guardian/values';
import { describeErrors, type InputError, reject, Rejected } from '../../common/problems/rejected';
import { ErrorList, maxErrors } from '../../common/problems/input-errors';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import type { ValidationError, ValidationResult } from '../schemas/validation/validation.types';
import { mayReferenceSecrets, locateReferences, secretNamesIn, resolveReferences } from './secret-references';
import { secretsEnabled, secretOf, serializeSecretVersions } from './secret.rules';
import { SecretValues } from './secret-values';
import { hideTemplates, locateParts } from './templates';

export interface ResolvedContent {
  /** The content with references resolved and templates hidden. Must only be passed to the validator. */
  readonly text: string;
  /** The names and versions of the secrets, as JSON for the command payload. */
  readonly secrets: string;
}

type Validate = (content: JsonText) => Promise<ValidationResult>;

/** Resolves secret references for schema validation without exposing their values. */
@Injectable()
export class SecretValidation {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly values: SecretValues,
  ) {}

  /**
   * Returns undefined if the content has neither secret references nor templates. Rejects if a secret does not exist or
   * a placeholder is malformed.
   */
  resolve(projectId: string, content: string, hasTemplates: boolean): ResolvedContent | undefined {
    const { state } = this.consensus;
    if (!hasTemplates && !this.#hasReferences(projectId, content)) return undefined;
    const errorList = new ErrorList();
    errorList.addAll(this.#unresolvableErrors(projectId, content, hasTemplates));
    if (!errorList.isEmpty) {
      const errors = errorList.isFull ? errorList.toTruncatedArray() : errorList.toArray();
      reject('content-invalid', { detail: describeErrors(errors), errors });
    }
    const versionOf = (name: string) => secretOf(state, projectId, name)?.version;
    const secrets = serializeSecretVersions(secretNamesIn(content, hasTemplates), versionOf, hasTemplates);
    return { text: this.values.resolveForValidation(state, { projectId, content, secrets }), secrets };
  }

  /**
   * Validates content that will not be stored. Viewers can request this, so real values are never used: a secret
   * reference is valid wherever a string is.
   */
  async validateWithPlaceholders(
    projectId: string,
    content: string,
    hasTemplates: boolean,
    validate: Validate,
  ): Promise<ValidationResult> {
    if (!hasTemplates && !this.#hasReferences(projectId, content)) return validate(new JsonText(content));
    const withoutTemplates = hasTemplates ? hideTemplates(content) : content;
    const schemaErrors = await findErrorsOutsideSecrets(withoutTemplates, validate);
    const errors = [...this.#unresolvableErrors(projectId, content, hasTemplates), ...schemaErrors];
    return { valid: errors.length === 0, errors };
  }

  #hasReferences(projectId: string, content: string): boolean {
    return mayReferenceSecrets(content) && secretsEnabled(this.consensus.state, projectId);
  }

  /** Returns errors for nonexistent secrets and malformed placeholders, up to one more than a response can list. */
  #unresolvableErrors(projectId: string, content: string, hasTemplates: boolean): ValidationError[] {
    const exists = (name: string): boolean => secretOf(this.consensus.state, projectId, name) !== undefined;
    const errors: ValidationError[] = [];
    for (const error of findUnresolvable(content, hasTemplates, exists)) {
      errors.push(error);
      if (errors.length > maxErrors) break;
    }
    return errors;
  }
}

/**
 * Validates the content with a dummy string in place of each secret reference, and drops the errors about the dummy.
 *
 * An error's pointer normally tells whether the error is about a reference. But a long pointer is truncated, and can
 * then equal the pointer of another value. In that case a second validation with another dummy decides: an error about
 * another value is repeated exactly.
 */
async function findErrorsOutsideSecrets(content: string, validate: Validate): Promise<readonly ValidationError[]> {
  const validateWithDummy = (dummy: string) => validate(new JsonText(resolveReferences(content, () => dummy)));
  const { errors } = await validateWithDummy('a secret');
  const secretNamesByPointer = secretsAt(content, errors);
  const pointsToSecret = ({ pointer }: ValidationError): boolean => secretNamesByPointer.has(pointer);
  const isAmbiguous = (error: ValidationError): boolean => pointsToSecret(error) && error.pointer.endsWith('…');
  const secondErrors = errors.some(isAmbiguous) ? (await validateWithDummy('secret')).errors : [];
  const isRepeated = (error: ValidationError): boolean => secondErrors.some((other) => isDeepStrictEqual(other, error));
  return errors.filter((error) => (isAmbiguous(error) ? isRepeated(error) : !pointsToSecret(error)));
}

const missingSecretError = (pointer: string, name: string, where = ''): ValidationError => ({
  pointer: `/content${pointer}`,
  keyword: '$secret',
  message:
    `references the secret ${JSON.stringify(name)}${where}, which does not exist. Create it first; each environment ` +
    'has its own secrets',
  missing: name,
});

const placeholderHint =
  `Write {{secret NAME}} or {{secret NAME | FILTER}} with one of the filters ${templateFilters.join(', ')}. ` +
  'For the literal text, write {{"{{secret"}}';

/**
 * Returns whether a reference is directly inside a `$template`, or a template directly inside a `$secret`. Resolving
 * the inner object to a string would turn the outer one into a new template or reference, made of a secret's value.
 */
function nestsTemplateAndReference(content: string): boolean {
  const referenceInTemplate = '{"$template":{"$secret":"';
  const templateInReference = '{"$secret":{"$template":"';
  return content.includes(referenceInTemplate) || content.includes(templateInReference);
}

function* findUnresolvable(
  content: string,
  hasTemplates: boolean,
  exists: (name: string) => boolean,
): Generator<ValidationError, void> {
  // Finding pointers costs more than finding names, and most contents have no missing secrets.
  if (!secretNamesIn(content).every(exists))
    for (const { pointer, name } of locateReferences(content))
      if (!exists(name)) yield missingSecretError(pointer, name);
  if (!hasTemplates) return;
  if (nestsTemplateAndReference(content)) {
    const message = 'has "$template" and "$secret" directly inside each other. In a template, write {{secret NAME}}';
    yield { pointer: '/content', keyword: '$template', message };
  }
  const unresolvableParts = locateParts(content, (part) =>
    part.kind === 'secret' ? !exists(part.name) : part.kind === 'malformed',
  );
  for (const { pointer, line, part } of unresolvableParts) {
    if (part.kind === 'secret') yield missingSecretError(pointer, part.name, ` in line ${line}`);
    else {
      const message = `has a malformed placeholder in line ${line}. ${placeholderHint}`;
      yield { pointer: `/content${pointer}`, keyword: '$template', message };
    }
  }
}

/** Maps the pointers of these errors to the names of the secrets that are referenced at those locations. */
function secretsAt(content: string, errors: readonly InputError[]): ReadonlyMap<string, string> {
  const names = new Map<string, string>();
  if (errors.length === 0) return names;
  const pointers = new Set(errors.map(({ pointer = '' }) => pointer.slice('/content'.length)));
  for (const { pointer, name } of locateReferences(content)) {
    if (pointers.has(pointer)) names.set(`/content${pointer}`, name);
    if (names.size === pointers.size) break;
  }
  return names;
}

/** Awaits the validation of resolved content and redacts secret values from its errors. */
export async function withRedactedErrors<Result>(content: string, validation: Promise<Result>): Promise<Result> {
  try {
    return await validation;
  } catch (error) {
    if (!(error instanceof Rejected) || !error.detail.errors) throw error;
    const errors = redactSecretErrors(content, error.detail.errors);
    const [first] = errors;
    const detail = first && `${first.pointer?.replace(/^\/content/, '') || 'The content'} ${first.message}`;
    throw new Rejected(error.code, { ...error.detail, ...(detail !== undefined && { detail }), errors });
  }
}

/** Replaces each error about a secret with one that names only the failed keyword. */
export function redactSecretErrors<Item extends InputError>(content: string, errors: readonly Item[]): readonly Item[] {
  const names = secretsAt(content, errors);
  return errors.map((error) => {
    const name = names.get(error.pointer ?? '');
    if (name === undefined) return error;
    const rule = error.keyword === undefined ? 'the schema' : `${JSON.stringify(error.keyword)} in the schema`;
    const { types: _types, pattern: _pattern, ...safeFields } = error;
    const message = `is the secret ${JSON.stringify(name)}, whose value does not satisfy ${rule}`;
    return { ...safeFields, message } as Item;
  });
}
