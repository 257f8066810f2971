// Writes the files that the agent needs into the working directory. A file with content is never overwritten.
import { appendFileSync, existsSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { isAbsolute, relative, resolve } from 'node:path';
import type { JsonObject } from '@config-guardian/values';
import { yamlText } from '@config-guardian/values/yaml';
import type { OptionName } from '../../agent/settings/agent-options';
import type { Server } from '../../api/send-request';
import { decodeFile } from '../../files/file-text';
import { findUnsafeNames } from '../../processes/unsafe-variables';
import { configKey, type EnvFile } from './env-files';

export interface LocalPaths {
  readonly keyFile: string;
  readonly agentFile: string;
  readonly cacheDir: string;
}

export function localPathsOf(projectName: string, { environment }: EnvFile): LocalPaths {
  const stem = environment === undefined ? projectName : `${projectName}.${environment}`;
  return { keyFile: `${stem}.key`, agentFile: `${stem}.yaml`, cacheDir: `${stem}.cache` };
}

/** An empty file counts as missing, because a run that was killed or met a full disk can leave one. */
export const hasContent = (path: string): boolean => (statSync(path, { throwIfNoEntry: false })?.size ?? 0) > 0;

export const readKeyFile = (path: string): string | undefined =>
  hasContent(path) ? decodeFile(readFileSync(path)).text.trim() : undefined;

export function createFile(path: string, text: string, mode = 0o666): void {
  if (!hasContent(path)) rmSync(path, { force: true });
  writeFileSync(path, text, { flag: 'wx', mode, flush: true });
}

export function addToGitignore(fileName: string): void {
  const text = existsSync('.gitignore') ? readFileSync('.gitignore', 'utf8') : '';
  if (text.split(/\r?\n/).some((line) => line === fileName || line === `/${fileName}`)) return;
  const lineBreak = text.includes('\r\n') ? '\r\n' : '\n';
  const separator = text === '' || text.endsWith('\n') ? '' : lineBreak;
  appendFileSync('.gitignore', separator + fileName + lineBreak);
}

/** A path outside the working directory stays absolute, so that the directory can be moved. */
function toPortablePath(path: string): string {
  const relativePath = relative('.', path);
  return relativePath.startsWith('..') || isAbsolute(relativePath) ? resolve(path) : relativePath;
}

export function agentOptionsFor(projectName: string, file: EnvFile, { url, ca, cert, key }: Server): JsonObject {
  const { keyFile, cacheDir } = localPathsOf(projectName, file);
  const allowEnv = findUnsafeNames(file.variables, []);
  return {
    url,
    ...(ca && { ca: toPortablePath(ca) }),
    ...(cert && { cert: toPortablePath(cert) }),
    ...(key && { certKey: toPortablePath(key) }),
    apiKeyFile: keyFile,
    app: projectName,
    keys: configKey,
    cacheDir,
    restart: true,
    countRequests: true,
    ...(allowEnv.length > 0 && { allowEnv }),
  };
}

const comments: Readonly<Record<string, string>> = {
  url: 'Options of cg agent. Paths are relative to its working directory.',
  restart: 'Pass the config as environment variables, and restart the service after a change.',
  countRequests: 'Load a request counter into a Node or Python service, so that failing requests halt a rollout.',
  allowEnv: "These variables can load code, so the config's editors can run code on this machine.",
} satisfies Partial<Record<OptionName, string>>;

export const formatAgentFile = (options: JsonObject): string =>
  Object.entries(options)
    .map(([name, value]) => (comments[name] ? `# ${comments[name]}\n` : '') + yamlText({ [name]: value }))
    .join('');
