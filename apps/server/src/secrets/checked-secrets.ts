import { Injectable } from '@nestjs/common';
import { isDeepStrictEqual } from 'node:util';
import { JsonText } from '@config-guardian/values';
import type { InputError } from '../common/problems/rejected';
import { describeErrors, reject, Rejected } from '../common/problems/rejected';
import { ErrorList, mostErrors } from '../common/problems/input-errors';
import { ConsensusService } from '../consensus/consensus.service';
import type { ValidationError, Verdict } from '../schemas/validation/validation.types';
import { mayRefer, placesOfSecrets, secretsIn, withValues } from './secret-references';
import { knowsSecrets, secretOf } from './secret.rules';
import { SecretValues } from './secret-values';

export interface FilledContent {
  /** The content with secrets resolved. Must only be passed to the validator. */
  readonly text: string;
  /** The names and versions of the secrets, as JSON for the command payload. */
  readonly secrets: string;
}

/** Resolves secret references for schema validation without exposing their values. */
@Injectable()
export class CheckedSecrets {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly values: SecretValues,
  ) {}

  /** Returns undefined if the content has no secret references. Rejects if a referenced secret does not exist. */
  fill(projectId: string, content: string): FilledContent | undefined {
    const { state } = this.consensus;
    if (!mayRefer(content) || !knowsSecrets(state, projectId)) return undefined;
    const missing = new ErrorList();
    const names = secretsIn(content);
    missing.addAll(this.#missingSecrets(projectId, content, names));
    if (!missing.isEmpty) {
      const errors = missing.isFull ? missing.toUnfinishedArray() : missing.toArray();
      reject('content-invalid', { detail: describeErrors(errors), errors });
    }
    const versions = names.map((name) => [name, secretOf(state, projectId, name)?.version] as const);
    return {
      text: this.values.fillText(state, projectId, content),
      secrets: JSON.stringify(Object.fromEntries(versions)),
    };
  }

  /**
   * Validates content that will not be stored. Viewers can request this, so real values are never used: a secret
   * reference is valid wherever a string is.
   */
  async verdict(
    projectId: string,
    content: string,
    validate: (content: JsonText) => Promise<Verdict>,
  ): Promise<Verdict> {
    const { state } = this.consensus;
    if (!mayRefer(content) || !knowsSecrets(state, projectId)) return validate(new JsonText(content));
    const checked = await validate(new JsonText(withValues(content, () => 'a secret')));
    const secrets = secretsAt(content, checked.errors);
    const errors = this.#missingSecrets(projectId, content, secretsIn(content));
    // A truncated pointer may also cover other values. Their errors do not change with a different placeholder.
    const isAmbiguous = ({ pointer }: ValidationError): boolean => secrets.has(pointer) && pointer.endsWith('…');
    const repeated = checked.errors.some(isAmbiguous)
      ? (await validate(new JsonText(withValues(content, () => 'secret')))).errors
      : [];
    const isOfOtherValue = (error: ValidationError): boolean =>
      !secrets.has(error.pointer) || (isAmbiguous(error) && repeated.some((one) => isDeepStrictEqual(one, error)));
    errors.push(...checked.errors.filter(isOfOtherValue));
    return { valid: errors.length === 0, errors };
  }

  /** Returns errors for references to nonexistent secrets, up to one more than a response can list. */
  #missingSecrets(projectId: string, content: string, names: readonly string[]): ValidationError[] {
    const exists = (name: string): boolean => secretOf(this.consensus.state, projectId, name) !== undefined;
    // Finding pointers costs more than finding names, and most contents have no missing secrets.
    if (names.every(exists)) return [];
    const errors: ValidationError[] = [];
    for (const { pointer, name } of placesOfSecrets(content)) {
      if (exists(name)) continue;
      const message =
        `references the secret ${JSON.stringify(name)}, which does not exist. Create it first; each environment ` +
        'has its own secrets';
      if (errors.push({ pointer: `/content${pointer}`, keyword: '$secret', message, missing: name }) > mostErrors)
        break;
    }
    return errors;
  }
}

/** Maps the pointers of these errors to the secrets at those locations. */
function secretsAt(content: string, errors: readonly InputError[]): ReadonlyMap<string, string> {
  const names = new Map<string, string>();
  if (errors.length === 0) return names;
  const wanted = new Set(errors.map(({ pointer = '' }) => pointer.slice('/content'.length)));
  for (const { pointer, name } of placesOfSecrets(content)) {
    if (wanted.has(pointer)) names.set(`/content${pointer}`, name);
    if (names.size === wanted.size) break;
  }
  return names;
}

/** Awaits the validation of resolved content and redacts secret values from its errors. */
export async function hidingValues<Result>(content: string, check: Promise<Result>): Promise<Result> {
  try {
    return await check;
  } catch (error) {
    if (!(error instanceof Rejected) || !error.detail.errors) throw error;
    const errors = withoutValues(content, error.detail.errors);
    const [first] = errors;
    const detail = first && `${first.pointer?.replace(/^\/content/, '') || 'The content'} ${first.message}`;
    throw new Rejected(error.code, { ...error.detail, ...(detail !== undefined && { detail }), errors });
  }
}

/** Replaces each error about a secret with one that names only the failed keyword. */
export function withoutValues<Error extends InputError>(content: string, errors: readonly Error[]): readonly Error[] {
  const names = secretsAt(content, errors);
  return errors.map((error) => {
    const name = names.get(error.pointer ?? '');
    if (name === undefined) return error;
    const rule = error.keyword === undefined ? 'the schema' : `${JSON.stringify(error.keyword)} in the schema`;
    const { types: _types, pattern: _pattern, ...known } = error;
    return {
      ...known,
      message: `is the secret ${JSON.stringify(name)}, whose value does not satisfy ${rule}`,
    } as Error;
  });
}
