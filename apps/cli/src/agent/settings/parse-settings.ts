import { readFileSync } from 'node:fs';
import { constants } from 'node:os';
import { resolve } from 'node:path';
import { isJsonObject, jsonText, type JsonValue, tokensOf } from '@config-guardian/values';
import { parseDurationMs } from '../../terminal/define-command';
import { findHomeFolder } from '../../files/home-folder';
import { abortCommand } from '../../terminal/command-error';
import { isKey } from '../../api/config-path';
import { canonicalPath } from '../../files/link-target';
import { decodeFile } from '../../files/file-text';
import { systemErrorReason } from '../../files/system-error';
import { isEnvFormat, outputPathSyntax, parseOutputPath } from '../../files/output-formats';
import type { ConsulSettings } from '../consul/consul-port';
import type { PortSettings } from '../http/listener';
import { parseListenAddress } from '../http/listen-address';
import type { AgentSettings, FileSettings, ProjectSettings, SignalSettings } from './agent-settings';
import { parseConsulKeys, parseUpstream } from './consul-options';
import { selectJobOptions } from './job-options';
import { parseOutcomes } from './outcome-options';
import { type RawOption, type RawOptions, rejectOption } from './raw-option';
import { type Flags, mergeOptions } from './merge-options';

/** Parses and validates all options. An invalid one fails the command with its source and the expected form. */
export function parseSettings(
  flags: Flags,
  variables: NodeJS.ProcessEnv,
  service: readonly string[] | undefined,
): AgentSettings {
  const merged = mergeOptions(flags, variables);
  const input = service && parseBoolean(merged.once) ? selectJobOptions(merged) : merged;
  const allowedNames = parseList(input.allowEnv);
  const files = parseFiles(input.write).map((file) => (isEnvFormat(file.format) ? { ...file, allowedNames } : file));
  const folder = parsePath(input.writeDir);
  const isInFolder = ({ path }: FileSettings): boolean => folder !== undefined && !/[\\/]/.test(path);
  const folderFiles = files.filter(isInFolder);
  requireDistinctFiles(
    input.write,
    files.map((file) => (isInFolder(file) ? { ...file, path: resolve(folder ?? '', file.path) } : file)),
  );
  const projects = parseProjects(input);
  const keys = projects.flatMap((project) => project.keys ?? []);
  const settings: AgentSettings = {
    projects,
    app: parseString(input.app) ?? abortCommand('failed', 'Specify the name of the service with --app NAME'),
    instance: parseString(input.instance),
    group: parseString(input.group),
    cacheDir: parsePath(input.cacheDir),
    overridesFile: parsePath(input.overrides),
    tls: { ...readPem('ca', input.ca), ...readPem('cert', input.cert), ...readPem('key', input.certKey) },
    files: files.filter((file) => !isInFolder(file)).map((file) => ({ ...file, path: resolve(file.path) })),
    folder:
      folder === undefined
        ? undefined
        : { path: resolve(folder), files: folderFiles.length > 0 ? folderFiles : undefined, keys },
    fileMode: parseMode(input.mode),
    watchesFiles: parseBoolean(input.watchesFiles),
    signals: parseList(input.signal).map((text) => parseSignal(text, input.signal)),
    reloadCommands: input.reload ? parseStrings(input.reload, 'a command or a list of commands') : [],
    validateCommands: input.validate ? parseStrings(input.validate, 'a command or a list of commands') : [],
    health: parseHealth(input),
    countsRequests: parseBoolean(input.countRequests),
    metrics: parseMetrics(input),
    turns: parseTurns(input, service !== undefined),
    spreadMs: parseDuration(input.spread) ?? 5_000,
    reloadTimeoutMs: parseDuration(input.reloadTimeout) ?? 60_000,
    port: parsePort(input.listen, input.allowRemote),
    consul: parseConsul(input),
    once: parseBoolean(input.once),
    waitMs: parseDuration(input.wait) ?? 30_000,
    service,
    restart: parseBoolean(input.restart),
    envPolicy: { allowedNames, omitsUnsafe: parseBoolean(input.safeEnv) },
    keepEnv: parseBoolean(input.keepEnv),
    stopTimeoutMs: parseDuration(input.stopTimeout),
    log: oneOf(input.log, ['text', 'json']) ?? 'text',
  };
  validateCombination(settings);
  return settings;
}

/** Rejects combinations of options that are each valid on their own. */
function validateCombination(settings: AgentSettings): void {
  const { projects, files, folder, signals, reloadCommands, port, consul, once, service, restart } = settings;
  const writesFiles = files.length > 0 || folder !== undefined;
  if (once && !writesFiles && !service)
    abortCommand('failed', '--once requires --write KEY=PATH, --write-dir FOLDER or a command after --.');
  const watchedKeys = projects.flatMap(({ keys }) => keys ?? []);
  const unwatchedFile = [...files, ...(folder?.files ?? [])].find(({ key }) => !watchedKeys.includes(key));
  if (unwatchedFile && projects.every(({ keys }) => keys))
    abortCommand(
      'failed',
      `Cannot write ${unwatchedFile.key} to ${unwatchedFile.path}: --keys only includes ${watchedKeys.join(', ')}.`,
    );
  // Allow --restart with --once, so that one config file can serve both an init run and the main run.
  if (restart && !service && !once) abortCommand('failed', '--restart requires a command after --.');
  if (settings.countsRequests && !service && !once)
    abortCommand('failed', '--count-requests requires a command after --. For another process, use --metrics URL.');
  if (signals.length + reloadCommands.length > 0 && !writesFiles && !port && !consul)
    abortCommand('failed', '--signal and --reload require --write KEY=PATH, --listen ADDRESS or --consul ADDRESS.');
  if (settings.turns?.maxUnavailable !== undefined && !once && !restart && signals.length + reloadCommands.length === 0)
    abortCommand('failed', '--max-unavailable limits restarts, so it requires --restart, --signal or --reload.');
  if (settings.validateCommands.length > 0 && !writesFiles)
    abortCommand('failed', '--validate checks the files after a change, so it requires --write KEY=PATH.');
  if (!writesFiles && !service && !port && !consul)
    abortCommand(
      'failed',
      'Nothing to do. Specify --write KEY=PATH, --write-dir FOLDER, --listen ADDRESS, --consul ADDRESS or -- COMMAND.',
    );
}

function parseProjects(input: RawOptions): readonly ProjectSettings[] {
  const { projects } = input;
  if (!projects) return [parseProject(input)];
  const topLevelOption = input.apiKeyFile ?? input.keys ?? input.optionalKeys ?? input.fallback;
  if (topLevelOption)
    abortCommand('failed', `${topLevelOption.source} must be set for each project when projects is used.`);
  return (projects.value as readonly JsonValue[]).map((_, n) => {
    const field = (name: string): RawOption | undefined => input[`projects/${n}/${name}`];
    const options = {
      url: field('url') ?? input.url,
      apiKeyFile: field('apiKeyFile'),
      keys: field('keys'),
      optionalKeys: field('optionalKeys'),
      fallback: field('fallback'),
    };
    return parseProject(options, `${projects.source}: entry ${n + 1}`);
  });
}

type ProjectOptions = {
  readonly [Name in 'url' | 'apiKeyFile' | 'keys' | 'optionalKeys' | 'fallback']?: RawOption | undefined;
};

function parseProject(options: ProjectOptions, source?: string): ProjectSettings {
  const { url, apiKeyFile, keys, optionalKeys, fallback } = options;
  const prefix = source === undefined ? '' : `${source}: `;
  if (!url) return abortCommand('failed', `${prefix}Specify the server with --url https://cg-1.example.com`);
  const urls = parseList(url);
  const invalidUrl = urls.find((text) => !isHttpUrl(text));
  if (invalidUrl !== undefined || urls.length === 0)
    rejectOption({ ...url, value: invalidUrl ?? '' }, 'a URL such as https://cg-1.example.com:8080');
  const file = parsePath(apiKeyFile);
  if (!apiKeyFile || file === undefined)
    return abortCommand('failed', `${prefix}Specify the file with the project's API key with --api-key-file FILE`);
  // Do not echo the value, which is a secret.
  if (/^(?:cfg_|cgt_)/.test(file))
    abortCommand('failed', `${apiKeyFile.source} must be the path of a file, not the API key itself.`);
  const [required, optional] = [parseKeys(keys), parseKeys(optionalKeys)];
  const allKeys = [...required, ...optional.filter((key) => !required.includes(key))];
  return {
    urls,
    apiKeyFile: resolve(file),
    keys: (keys ?? optionalKeys) && allKeys,
    ...(optionalKeys && { optionalKeys: optional }),
    fallbackFile: parsePath(fallback),
  };
}

function parseKeys(input: RawOption | undefined): readonly string[] {
  const keys = parseList(input);
  const invalidKey = keys.find((text) => !isKey(text));
  if (input && invalidKey !== undefined) rejectOption({ ...input, value: invalidKey }, 'a list of config keys');
  return keys;
}

function parseFiles(input: RawOption | undefined): readonly FileSettings[] {
  if (!input) return [];
  const expected = `KEY or KEY#/POINTER, then = and ${outputPathSyntax}`;
  const entries = isJsonObject(input.value)
    ? Object.entries(input.value).map(
        ([name, path]) => `${name}=${scalarToString(path) ?? rejectOption(input, expected)}`,
      )
    : parseList(input);
  return entries.map((entry) => {
    const [, key = '', pointer = '', target = ''] = /^([^=#]*)(?:#([^=]*))?=(.+)$/s.exec(entry) ?? [];
    const [tokens, output] = [tokensOf(pointer), parseOutputPath(target)];
    if (!isKey(key) || !tokens || !output) return rejectOption({ ...input, value: entry }, expected);
    return { key, ...(tokens.length > 0 && { tokens }), path: expandHome(output.path), format: output.format };
  });
}

function requireDistinctFiles(input: RawOption | undefined, files: readonly FileSettings[]): void {
  const contents = new Map<string, string>();
  for (const { path, ...source } of files) {
    const [target, content] = [canonicalPath(resolve(path)), JSON.stringify(source)];
    const alias = target === resolve(path) ? '' : `, once as ${path}`;
    if ((contents.get(target) ?? content) !== content)
      abortCommand('failed', `${input?.source} lists ${target} twice${alias}. Each file can hold only one config.`);
    contents.set(target, content);
  }
}

function parseSignal(text: string, input: RawOption | undefined): SignalSettings {
  const [, name = '', process = ''] = /^(?:SIG)?([A-Z0-9]+):([^/]+)$/.exec(text) ?? [];
  const signal = `SIG${name}`;
  if (Object.hasOwn(constants.signals, signal)) return { signal: signal as NodeJS.Signals, process };
  return rejectOption({ source: input?.source ?? '', value: text }, 'a signal and a process name, such as HUP:nginx');
}

function readPem(name: 'ca' | 'cert' | 'key', input: RawOption | undefined): AgentSettings['tls'] {
  const path = parsePath(input);
  if (path === undefined) return {};
  try {
    return { [name]: { path, textAtStart: decodeFile(readFileSync(path)).text } };
  } catch (error) {
    return abortCommand('failed', `${input?.source}: cannot read ${path}: ${systemErrorReason(error as Error)}.`);
  }
}

function parsePort(input?: RawOption, allowRemoteInput?: RawOption): PortSettings | undefined {
  const listen = parseString(input);
  const allowRemote = parseBoolean(allowRemoteInput);
  if (listen !== undefined) parseListenAddress(listen, allowRemote, input?.source);
  return listen === undefined ? undefined : { listen, allowRemote };
}

function parseConsul(input: RawOptions): ConsulSettings | undefined {
  const port = parsePort(input.consul, input.allowRemote);
  const dependent = input.consulUpstream ?? input.consulKeys;
  // An init container may share the config file that has these options. It runs with --once and opens no port.
  if (!port && dependent && !parseBoolean(input.once))
    abortCommand('failed', `${dependent.source} requires --consul ADDRESS.`);
  if (!port) return undefined;
  return { ...port, upstream: parseUpstream(input.consulUpstream, port), map: parseConsulKeys(input) };
}

function parseHealth({ health, ready, healthTimeout, drainTimeout }: RawOptions): AgentSettings['health'] {
  const [url, readyUrl] = [parseProbeUrl(health, 'health'), parseProbeUrl(ready, 'ready')];
  const timeoutMs = parseDuration(healthTimeout) ?? 60_000;
  const dependent = healthTimeout ?? drainTimeout;
  if (url === undefined && readyUrl === undefined)
    return dependent && abortCommand('failed', `${dependent.source} requires --health URL or --ready URL.`);
  return { url, readyUrl, timeoutMs, drainTimeoutMs: parseDuration(drainTimeout) ?? 30_000 };
}

function parseProbeUrl(input: RawOption | undefined, examplePath: string): string | undefined {
  const url = parseString(input);
  if (!input || url === undefined) return undefined;
  return isHttpUrl(url) ? url : rejectOption(input, `a URL such as http://127.0.0.1:3000/${examplePath}`);
}

function parseTurns(input: RawOptions, hasService: boolean): AgentSettings['turns'] {
  const { readyListen, unreadyFor, health, ready, overrides } = input;
  if (unreadyFor && !readyListen) abortCommand('failed', `${unreadyFor.source} requires --ready-listen ADDRESS.`);
  const [limit, address] = [parseMaxUnavailable(input, hasService), parseString(readyListen)];
  if (address !== undefined) parseListenAddress(address, true, readyListen?.source);
  if (readyListen && !health && !ready)
    abortCommand('failed', `${readyListen.source} requires --health URL or --ready URL.`);
  // An agent with local overrides takes no turns: its health proves nothing about the values of the other instances.
  const maxUnavailable = overrides ? undefined : limit;
  if (maxUnavailable === undefined && address === undefined) return undefined;
  return { maxUnavailable, readyListen: address, drainMs: readyListen ? (parseDuration(unreadyFor) ?? 10_000) : 0 };
}

/** Returns undefined if the agent takes no turns. */
function parseMaxUnavailable(input: RawOptions, hasService: boolean): string | undefined {
  const { maxUnavailable, health, ready, signal, reload } = input;
  const restarts = parseBoolean(input.restart) || signal !== undefined || reload !== undefined;
  // A turn ends when the service is back, which only its process or a health check can show.
  const seesService = hasService || health !== undefined || ready !== undefined;
  const text = parseString(maxUnavailable);
  if (!maxUnavailable || text === undefined) return restarts && seesService ? '25%' : undefined;
  if (text === 'off') return undefined;
  if (!/^(?:[1-9]\d{0,3}|[1-9]\d?%|100%)$/.test(text))
    rejectOption(maxUnavailable, 'a number of instances from 1 to 9999, a percentage such as 25%, or off');
  // One config file can serve both an init run and the main run.
  if (!seesService && !parseBoolean(input.once))
    abortCommand('failed', `${maxUnavailable.source} requires --health URL, --ready URL, or a command after --.`);
  return text;
}

function parseMetrics({ metrics, outcome }: RawOptions): AgentSettings['metrics'] {
  const url = parseString(metrics);
  if (!metrics || url === undefined)
    return outcome && abortCommand('failed', `${outcome.source} requires --metrics URL.`);
  if (!isHttpUrl(url)) rejectOption(metrics, 'a URL such as http://127.0.0.1:3000/metrics');
  if (!outcome) return { url, outcomes: [] };
  return { url, outcomes: parseOutcomes(parseStrings(outcome, 'a selector or a list of selectors'), outcome.source) };
}

const isHttpUrl = (text: string): boolean => URL.canParse(text) && /^https?:$/.test(new URL(text).protocol);

/** Returns the address that `--check` connects to. */
export function resolveCheckAddress(flags: Flags, variables: NodeJS.ProcessEnv): string {
  const { listen } = mergeOptions(flags, variables);
  return parseString(listen) ?? '127.0.0.1:8016';
}

function parseMode(input: RawOption | undefined): number | undefined {
  const text = parseString(input);
  if (!input || text === undefined) return undefined;
  return /^0?[0-7]{3}$/.test(text) ? parseInt(text, 8) : rejectOption(input, 'an octal mode such as 0640');
}

function parseDuration(input: RawOption | undefined): number | undefined {
  const text = parseString(input);
  if (!input || text === undefined) return undefined;
  try {
    return parseDurationMs(text);
  } catch {
    return rejectOption(input, 'a duration, such as 500ms, 60s or 5m');
  }
}

function parseBoolean(input: RawOption | undefined): boolean {
  if (!input) return false;
  if (input.value === true) return true;
  return oneOf(input, ['true', 'false']) === 'true';
}

function oneOf<Name extends string>(input: RawOption | undefined, names: readonly Name[]): Name | undefined {
  const text = parseString(input);
  if (!input || text === undefined) return undefined;
  return names.find((name) => name === text) ?? rejectOption(input, names.join(' or '));
}

/** Converts a scalar to a string. Returns undefined for null, arrays and objects. */
function scalarToString(value: JsonValue): string | undefined {
  if (typeof value === 'string') return value;
  return value === null || typeof value === 'object' ? undefined : jsonText(value);
}

function parseString(input: RawOption | undefined): string | undefined {
  return input && (scalarToString(input.value) || rejectOption(input, 'a string'));
}

const parsePath = (input: RawOption | undefined): string | undefined => {
  const path = parseString(input);
  return path === undefined ? undefined : expandHome(path);
};

/**
 * Expands a leading `~`. Shells usually do not expand it after an equals sign, and the agent would otherwise create a
 * directory named `~`, which is dangerous to delete.
 */
function expandHome(path: string): string {
  if (!path.startsWith('~/')) return path;
  const home =
    findHomeFolder() ??
    abortCommand(
      'failed',
      `Cannot expand ${path}: this user has no home directory. Set HOME, or use an absolute path.`,
    );
  return home + path.slice('~'.length);
}

/** Accepts a list or a comma-separated string. */
const parseList = (input: RawOption | undefined): readonly string[] =>
  input
    ? parseStrings(input, 'a string or a list of strings').flatMap((text) => text.split(',').map((part) => part.trim()))
    : [];

function parseStrings(input: RawOption, expected: string): readonly string[] {
  const all: readonly JsonValue[] = Array.isArray(input.value) ? input.value : [input.value as JsonValue];
  return all.map((item) => scalarToString(item) || rejectOption(input, expected));
}
