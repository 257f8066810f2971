import { Injectable } from '@nestjs/common';
import { JsonText } from '@config-guardian/values';
import type { SecretPlace } from '@config-guardian/values';
import type { InputError } from '../common/problems/rejected';
import { describeErrors, reject, Rejected } from '../common/problems/rejected';
import { shortenError } from '../common/problems/input-errors';
import { ConsensusService } from '../consensus/consensus.service';
import type { ValidationError, Verdict } from '../schemas/validation/validation.types';
import { mayRefer, placesOfSecrets, secretsIn, withValues } from './secret-references';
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
    const versions = new Map<string, number>();
    const missing: string[] = [];
    for (const name of secretsIn(content)) {
      const secret = secretOf(state, projectId, name);
      if (secret) versions.set(name, secret.version);
      else missing.push(name);
    }
    const errors = errorsOfMissing(content, missing);
    if (errors.length > 0) reject('content-invalid', { detail: describeErrors(errors), errors });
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
    const { errors } = await validate(new JsonText(withValues(content, () => 'a secret')));
    const places = new Set(placesOfSecrets(content).map(toldPointer));
    const missing = secretsIn(content).filter((name) => !secretOf(state, projectId, name));
    const all = [...errorsOfMissing(content, missing), ...errors.filter(({ pointer }) => !places.has(pointer))];
    return { valid: all.length === 0, errors: all };
  }
}

/** How errors of the validator name the place: it shortens long pointers. */
const toldPointer = ({ pointer }: SecretPlace): string => `/content${shortenError({ pointer, message: '' }).pointer}`;

const errorsOfMissing = (content: string, missing: readonly string[]): readonly ValidationError[] =>
  placesOfSecrets(content)
    .filter(({ name }) => missing.includes(name))
    .map(({ pointer, name }) => ({
      pointer: `/content${pointer}`,
      keyword: '$secret',
      message: `names the secret ${JSON.stringify(name)}, which is not here: put it first. Each environment has secrets of its own`,
      missing: name,
    }));

/** Awaits a check of the content with its values. What it rejects with quotes none of them. */
export async function hidingValues<Result>(content: string, check: Promise<Result>): Promise<Result> {
  try {
    return await check;
  } catch (error) {
    if (!(error instanceof Rejected) || !error.detail.errors) throw error;
    const errors = withoutValues(placesOfSecrets(content), error.detail.errors);
    const [first] = errors;
    const detail = first && `${first.pointer?.replace(/^\/content/, '') || 'The content'} ${first.message}`;
    throw new Rejected(error.code, { ...error.detail, ...(detail !== undefined && { detail }), errors });
  }
}

/** A message about a secret says which rule its value breaks, and no more. */
export function withoutValues<Error extends InputError>(
  places: readonly SecretPlace[],
  errors: readonly Error[],
): readonly Error[] {
  const names = new Map(places.map((place) => [toldPointer(place), place.name]));
  return errors.map((error) => {
    const name = names.get(error.pointer ?? '');
    if (name === undefined) return error;
    const rule = error.keyword === undefined ? 'the schema' : `${JSON.stringify(error.keyword)} in the schema`;
    const { types: _types, pattern: _pattern, ...known } = error;
    return { ...known, message: `is the secret ${JSON.stringify(name)}, whose value does not fit ${rule}` } as Error;
  });
}
