// Compares what an earlier run or another user created with the files, by names only.
import { isJsonObject, isSameJsonValue, isSecretOrTemplate } from '@config-guardian/values';
import type { Api } from '../../api/api';
import { parseResponse } from '../../api/api-error';
import type { ApiSchemas } from '../../api/api-schemas';
import { sendRequest } from '../../api/send-request';
import { toEnvVariables } from '../../files/env-variables';
import { configKey } from './env-files';
import { secretPrefix, type Target } from './existing-setup';
import { readKeyFile } from './local-files';

/** Reads as the service does, because only an API key gets the values of secrets. */
async function readVariables({ server }: Api, keyFile: string): Promise<ReadonlyMap<string, string>> {
  const headers = { 'X-API-Key': readKeyFile(keyFile) ?? '' };
  const response = await sendRequest(server, {
    method: 'GET',
    path: `/v1/read/${configKey}`,
    headers,
    timeoutMs: 60_000,
  });
  const { content } = parseResponse<ApiSchemas['ReadConfigDto']>(response, server.url);
  return new Map(isJsonObject(content) ? Object.entries(toEnvVariables(content).texts) : []);
}

const describe = (heading: string, names: readonly string[]): readonly string[] =>
  names.length === 0 ? [] : [`${heading}: ${names.join(', ')}`];

export async function compareVariables(api: Api, { label, file, keyFile }: Target): Promise<readonly string[]> {
  const served = await readVariables(api, keyFile);
  const written = new Map(Object.entries(file.variables));
  const changed = [...written.keys()].filter((name) => served.has(name) && served.get(name) !== written.get(name));
  const onlyWritten = [...written.keys()].filter((name) => !served.has(name));
  const onlyServed = [...served.keys()].filter((name) => !written.has(name));
  return [
    ...describe(`${label} has other values than ${file.path}`, changed),
    ...describe(`Only in ${file.path}, not in ${label}`, onlyWritten),
    ...describe(`Only in ${label}, not in ${file.path}`, onlyServed),
  ];
}

/** An earlier run may have stored a value as plain text, which `--secrets` cannot take back. */
export function findReadableSecrets({ label, config }: Target, secretNames: ReadonlySet<string>): readonly string[] {
  const fields = config && isJsonObject(config.content) ? Object.entries(config.content) : [];
  const readable = fields.filter(
    ([name, value]) => secretNames.has(name) && value !== '' && !isSecretOrTemplate(value),
  );
  return readable.flatMap(([name]) => [
    `${name} is readable in ${label}, and stays in its history. If it is no secret, add --plain ${name}. Otherwise, store a new value:`,
    `  cg secret set ${secretPrefix}${name} -p ${label}`,
    `  cg set '${configKey}#/${name}' '{"$secret": "${secretPrefix}${name}"}' -p ${label}`,
  ]);
}

/** Options that the user has added are no differences. */
export function compareAgentFile({ agentFile, agentOptions, writtenOptions }: Target): readonly string[] {
  if (!writtenOptions) return [];
  const changed = Object.entries(agentOptions)
    .filter(([name, value]) => !isSameJsonValue(value, writtenOptions[name]?.value ?? null))
    .map(([name]) => name);
  return describe(`${agentFile} has other options than a new file would`, changed);
}
