import { isJsonObject, type JsonValue, setOwnField } from '@config-guardian/values';
import { toEnvVariables } from '../files/env-variables';
import { isServiceLink } from './service-links';
import { isUnsafeVariable } from './unsafe-variables';

/**
 * Configs converted to environment variables, with the paths of the fields that could not be converted, such as
 * `checkout#/limits`.
 */
export interface ConfigVariables {
  readonly variables: Readonly<Record<string, string>>;
  /** The config that supplies each of `variables`. */
  readonly keyByVariable: ReadonlyMap<string, string>;
  readonly invalidNames: readonly string[];
  readonly tooLong: readonly string[];
  readonly fieldsWithNul: readonly string[];
  /** Fields that control how programs start. They are never in `variables`. */
  readonly unsafe: readonly string[];
  /** Fields that are omitted because an existing variable wins. */
  readonly overridden: readonly string[];
  /** Variables that two configs define with different values. `variables` has the first config's value. */
  readonly clashes: readonly { readonly name: string; readonly firstKey: string; readonly secondKey: string }[];
}

/** Linux refuses to start a program with a longer variable. The limit includes the name and two extra bytes. */
const maxVariableBytes = process.platform === 'linux' ? 128 * 1024 : Infinity;

const isTooLong = (name: string, text: string): boolean =>
  text.length * 3 > maxVariableBytes - 1_000 &&
  Buffer.byteLength(name) + Buffer.byteLength(text) + 2 > maxVariableBytes;

/** Turns each top-level field into a variable of the same name. A config that is not an object uses its key as the name. */
export function toConfigVariables(
  configs: Iterable<{ readonly key: string; readonly content: JsonValue }>,
  allowedNames: readonly string[] = [],
  keptVariables: NodeJS.ProcessEnv = {},
): ConfigVariables {
  const variables: Record<string, string> = {};
  const keyByVariable = new Map<string, string>();
  const invalidNames: string[] = [];
  const tooLong: string[] = [];
  const fieldsWithNul: string[] = [];
  const unsafe: string[] = [];
  const overridden: string[] = [];
  const clashes: { name: string; firstKey: string; secondKey: string }[] = [];
  for (const { key, content } of configs) {
    const converted = toEnvVariables(isJsonObject(content) ? content : { [key]: content });
    invalidNames.push(...converted.invalidNames.map((name) => `${key}#/${name}`));
    for (const [name, text] of Object.entries(converted.texts)) {
      if (Object.hasOwn(keptVariables, name) && !isServiceLink(name, keptVariables)) {
        overridden.push(`${key}#/${name}`);
        continue;
      }
      const firstKey = keyByVariable.get(name);
      if (isUnsafeVariable(name, text) && !allowedNames.includes(name)) unsafe.push(`${key}#/${name}`);
      else if (isTooLong(name, text)) tooLong.push(`${key}#/${name}`);
      else if (text.includes('\0')) fieldsWithNul.push(`${key}#/${name}`);
      else if (firstKey === undefined) {
        setOwnField(variables, name, text);
        keyByVariable.set(name, key);
      } else if (variables[name] !== text) clashes.push({ name, firstKey, secondKey: key });
    }
  }
  return { variables, keyByVariable, invalidNames, tooLong, fieldsWithNul, unsafe, overridden, clashes };
}

/** Explains which config would replace a running variable that another config has supplied and still defines. */
export function describeTakeover(
  running: Pick<ConfigVariables, 'variables' | 'keyByVariable'>,
  next: Pick<ConfigVariables, 'variables' | 'clashes'>,
): string | undefined {
  const takeover = next.clashes.find(
    ({ name, secondKey }) =>
      running.keyByVariable.get(name) === secondKey && running.variables[name] !== next.variables[name],
  );
  if (!takeover) return undefined;
  const { name, firstKey, secondKey } = takeover;
  return `${firstKey}#/${name} would replace the variable from ${secondKey}#/${name}. Remove one of them.`;
}
