import { Injectable } from '@nestjs/common';
import { isDeepStrictEqual } from 'node:util';
import { JsonText } from '@config-guardian/values';
import type { InputError } from '../common/problems/rejected';
import { describeErrors, reject, Rejected } from '../common/problems/rejected';
import { ErrorList, mostErrors } from '../common/problems/input-errors';
import { ConsensusService } from '../consensus/consensus.service';
import type { ValidationError, Verdict } from '../schemas/validation/validation.types';
import { mayRefer, placesOfSecrets, referencesIn, secretsIn, withValues } from './secret-references';
import { knowsSecrets, secretOf } from './secret.rules';
import { SecretValues } from './secret-values';

export interface FilledContent {
  /** Only for the validator: with the values. */
  readonly text: string;
  /** What the command says about them: names and versions. */
  readonly secrets: string;
}

/** Lets schemas see the values of secrets, and nobody else. */
@Injectable()
export class CheckedSecrets {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly values: SecretValues,
  ) {}

  /** Undefined for a content that refers to none. Rejects if it refers to one that the project does not have. */
  fill(projectId: string, content: string): FilledContent | undefined {
    const { state } = this.consensus;
    if (!mayRefer(content) || !knowsSecrets(state, projectId)) return undefined;
    const missing = new ErrorList();
    missing.addAll(this.#missingSecrets(projectId, content));
    if (!missing.isEmpty) {
      const errors = missing.isFull ? missing.toUnfinishedArray() : missing.toArray();
      reject('content-invalid', { detail: describeErrors(errors), errors });
    }
    const versions = secretsIn(content).map((name) => [name, secretOf(state, projectId, name)?.version] as const);
    return {
      text: this.values.fillText(state, projectId, content),
      secrets: JSON.stringify(Object.fromEntries(versions)),
    };
  }

  /**
   * The verdict on a content that nobody stores. Whoever may only read can ask for it, so no value is looked at: in the place of a
   * secret every text is right.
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
    const errors = this.#missingSecrets(projectId, content);
    // A shortened pointer can stand for other values too. Their errors stay the same with another placeholder.
    const isAmbiguous = ({ pointer }: ValidationError): boolean => secrets.has(pointer) && pointer.endsWith('…');
    const repeated = checked.errors.some(isAmbiguous)
      ? (await validate(new JsonText(withValues(content, () => 'secret')))).errors
      : [];
    const isOfOtherValue = (error: ValidationError): boolean =>
      !secrets.has(error.pointer) || (isAmbiguous(error) && repeated.some((one) => isDeepStrictEqual(one, error)));
    errors.push(...checked.errors.filter(isOfOtherValue));
    return { valid: errors.length === 0, errors };
  }

  /** The first references to secrets that the project does not have: one more than a response lists. */
  #missingSecrets(projectId: string, content: string): ValidationError[] {
    const known = new Set<string>();
    const exists = (name: string): boolean => {
      if (!known.has(name) && secretOf(this.consensus.state, projectId, name)) known.add(name);
      return known.has(name);
    };
    // Finding pointers costs more than finding names, and most contents have no missing secret.
    if (!some(referencesIn(content), (name) => !exists(name))) return [];
    const errors: ValidationError[] = [];
    for (const { pointer, name } of placesOfSecrets(content)) {
      if (exists(name)) continue;
      const message = `refers to the secret ${JSON.stringify(name)}, which does not exist: create it first. Each environment has separate secrets`;
      if (errors.push({ pointer: `/content${pointer}`, keyword: '$secret', message, missing: name }) > mostErrors)
        break;
    }
    return errors;
  }
}

function some<Item>(items: Iterable<Item>, test: (item: Item) => boolean): boolean {
  for (const item of items) if (test(item)) return true;
  return false;
}

/** The names of the secrets that these errors point to, by pointer. */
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

/** Awaits a check of the content with its values. What it rejects with quotes none of them. */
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

/** A message about a secret says which rule its value breaks, and no more. */
export function withoutValues<Error extends InputError>(content: string, errors: readonly Error[]): readonly Error[] {
  const names = secretsAt(content, errors);
  return errors.map((error) => {
    const name = names.get(error.pointer ?? '');
    if (name === undefined) return error;
    const rule = error.keyword === undefined ? 'the schema' : `${JSON.stringify(error.keyword)} in the schema`;
    const { types: _types, pattern: _pattern, ...known } = error;
    return { ...known, message: `is the secret ${JSON.stringify(name)}, whose value does not fit ${rule}` } as Error;
  });
}
