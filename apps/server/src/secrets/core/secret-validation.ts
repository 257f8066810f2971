import { Injectable } from '@nestjs/common';
import { isDeepStrictEqual } from 'node:util';
import { JsonText } from '@config-guardian/values';
import type { InputError } from '../../common/problems/rejected';
import { describeErrors, reject, Rejected } from '../../common/problems/rejected';
import { ErrorList, maxErrors } from '../../common/problems/input-errors';
import { ConsensusService } from '../../consensus/consensus.service';
import type { ValidationError, ValidationResult } from '../../schemas/validation/validation.types';
import { mayReferenceSecrets, locateReferences, secretNamesIn, resolveReferences } from './secret-references';
import { secretsEnabled, secretOf } from './secret.rules';
import { SecretValues } from './secret-values';

export interface ResolvedContent {
  /** The content with secrets resolved. Must only be passed to the validator. */
  readonly text: string;
  /** The names and versions of the secrets, as JSON for the command payload. */
  readonly secrets: string;
}

/** Resolves secret references for schema validation without exposing their values. */
@Injectable()
export class SecretValidation {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly values: SecretValues,
  ) {}

  /** Returns undefined if the content has no secret references. Rejects if a referenced secret does not exist. */
  resolve(projectId: string, content: string): ResolvedContent | undefined {
    const { state } = this.consensus;
    if (!mayReferenceSecrets(content) || !secretsEnabled(state, projectId)) return undefined;
    const missingSecretErrors = new ErrorList();
    const names = secretNamesIn(content);
    missingSecretErrors.addAll(this.#missingSecretErrors(projectId, content, names));
    if (!missingSecretErrors.isEmpty) {
      const errors = missingSecretErrors.isFull
        ? missingSecretErrors.toTruncatedArray()
        : missingSecretErrors.toArray();
      reject('content-invalid', { detail: describeErrors(errors), errors });
    }
    const versions = names.map((name) => [name, secretOf(state, projectId, name)?.version] as const);
    return {
      text: this.values.resolveText(state, projectId, content),
      secrets: JSON.stringify(Object.fromEntries(versions)),
    };
  }

  /**
   * Validates content that will not be stored. Viewers can request this, so real values are never used: a secret
   * reference is valid wherever a string is.
   */
  async validateWithPlaceholders(
    projectId: string,
    content: string,
    validate: (content: JsonText) => Promise<ValidationResult>,
  ): Promise<ValidationResult> {
    const { state } = this.consensus;
    if (!mayReferenceSecrets(content) || !secretsEnabled(state, projectId)) return validate(new JsonText(content));
    const result = await validate(new JsonText(resolveReferences(content, () => 'a secret')));
    const secrets = secretsAt(content, result.errors);
    const errors = this.#missingSecretErrors(projectId, content, secretNamesIn(content));
    // A truncated pointer may refer to a secret or to another value. To tell them apart, validate again with a
    // different placeholder: errors about other values stay the same.
    const isAmbiguous = ({ pointer }: ValidationError): boolean => secrets.has(pointer) && pointer.endsWith('…');
    const secondErrors = result.errors.some(isAmbiguous)
      ? (await validate(new JsonText(resolveReferences(content, () => 'secret')))).errors
      : [];
    const isNonSecretError = (error: ValidationError): boolean =>
      !secrets.has(error.pointer) ||
      (isAmbiguous(error) && secondErrors.some((other) => isDeepStrictEqual(other, error)));
    errors.push(...result.errors.filter(isNonSecretError));
    return { valid: errors.length === 0, errors };
  }

  /** Returns errors for references to nonexistent secrets, up to one more than a response can list. */
  #missingSecretErrors(projectId: string, content: string, names: readonly string[]): ValidationError[] {
    const exists = (name: string): boolean => secretOf(this.consensus.state, projectId, name) !== undefined;
    // Finding pointers costs more than finding names, and most contents have no missing secrets.
    if (names.every(exists)) return [];
    const errors: ValidationError[] = [];
    for (const { pointer, name } of locateReferences(content)) {
      if (exists(name)) continue;
      const message =
        `references the secret ${JSON.stringify(name)}, which does not exist. Create it first; each environment ` +
        'has its own secrets';
      if (errors.push({ pointer: `/content${pointer}`, keyword: '$secret', message, missing: name }) > maxErrors) break;
    }
    return errors;
  }
}

/** Maps the pointers of these errors to the secrets at those locations. */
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
export function redactSecretErrors<Error extends InputError>(
  content: string,
  errors: readonly Error[],
): readonly Error[] {
  const names = secretsAt(content, errors);
  return errors.map((error) => {
    const name = names.get(error.pointer ?? '');
    if (name === undefined) return error;
    const rule = error.keyword === undefined ? 'the schema' : `${JSON.stringify(error.keyword)} in the schema`;
    const { types: _types, pattern: _pattern, ...safeFields } = error;
    return {
      ...safeFields,
      message: `is the secret ${JSON.stringify(name)}, whose value does not satisfy ${rule}`,
    } as Error;
  });
}
