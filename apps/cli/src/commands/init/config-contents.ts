// Decides what the new configs contain. A service gets exactly the text of its file, whatever the type of a value.
import {
  getOwnField,
  inferSchema,
  type JsonObject,
  type JsonValue,
  pointerOf,
  tokensOf,
} from '@config-guardian/values';
import { guessType } from '@config-guardian/values/formats';
import type { Api } from '../../api/api';
import type { InputError } from '../../api/api-error';
import type { ApiSchemas } from '../../api/api-schemas';
import { abortCommand } from '../../terminal/command-error';
import { inferredTypeHint, isTypeError } from '../shared/type-hint';
import type { EnvFile } from './env-files';
import { secretPrefix } from './existing-setup';

const maxSecretBytes = 64 * 1024;

export interface Values {
  readonly content: JsonObject;
  /** The values that `content` only references, by the names of their variables. */
  readonly secrets: ReadonlyMap<string, string>;
}

export interface ExistingSchema {
  readonly id: string;
  readonly name: string;
}

const mapFields = (content: JsonObject, map: (name: string, value: JsonValue) => JsonValue): JsonObject =>
  Object.fromEntries(Object.entries(content).map(([name, value]) => [name, map(name, value)]));

export function toValues({ variables, locate }: EnvFile, secretNames: ReadonlySet<string>): Values {
  // A secret cannot be empty.
  const secrets = new Map(Object.entries(variables).filter(([name, text]) => secretNames.has(name) && text !== ''));
  for (const [name, text] of secrets)
    if (Buffer.byteLength(text) > maxSecretBytes)
      abortCommand('differs', `${locate(name)}: ${name} exceeds the 64 KiB that a secret can hold.`);
  const fields = Object.entries(variables).map(([name, text]): [string, JsonValue] => [
    name,
    secrets.has(name) ? { $secret: secretPrefix + name } : guessType(text),
  ]);
  return { content: Object.fromEntries(fields), secrets };
}

/** Returns the values that are equal in all contents. References to secrets are objects, and so never are. */
export function findCommonValues([first = {}, ...others]: readonly JsonObject[]): JsonObject {
  const isCommon = (name: string, value: JsonValue): boolean =>
    typeof value !== 'object' && others.every((other) => getOwnField(other, name) === value);
  return Object.fromEntries(Object.entries(first).filter(([name, value]) => isCommon(name, value)));
}

/** The schema of a list's items is one that all of them satisfy. It has only names and types. */
export const inferCommonSchema = (contents: readonly JsonObject[]): JsonValue => inferSchema(contents)['items'] ?? {};

/** Keeps a value as a string where the schema rejects its guessed type, and fails if the file does not fit. */
export async function fitToSchema(
  api: Api,
  schema: ExistingSchema,
  { variables, locate, path }: EnvFile,
  { content, secrets }: Values,
): Promise<Values> {
  const nameOf = ({ pointer = '' }: InputError): string | undefined => tokensOf(pointer)?.[1];
  // The server checks the secrets when the config is written, and then keeps their values out of its errors.
  const validate = async (values: JsonObject): Promise<readonly InputError[]> => {
    const body = { content: mapFields(values, (name, value) => (secrets.has(name) ? '' : value)) };
    const { errors } = await api.check<ApiSchemas['VerdictDto']>(`/v1/schemas/${schema.id}/validate`, body);
    return errors.filter((error) => isTypeError(error) || !secrets.has(nameOf(error) ?? ''));
  };
  const rejectedNames = new Set((await validate(content)).map(nameOf));
  const fitted = mapFields(content, (name, value) =>
    rejectedNames.has(name) && !secrets.has(name) ? (variables[name] ?? value) : value,
  );
  const errors = rejectedNames.size === 0 ? [] : await validate(fitted);
  if (errors.length === 0) return { content: fitted, secrets };
  const lines = errors.map((error) => {
    const name = nameOf(error);
    if (name === undefined) return `${path}: ${error.message}`;
    return `${Object.hasOwn(variables, name) ? locate(name) : path}: ${pointerOf([name])} ${error.message}`;
  });
  return abortCommand('differs', [...lines, ...(errors.some(isTypeError) ? [inferredTypeHint(schema.name)] : [])]);
}
