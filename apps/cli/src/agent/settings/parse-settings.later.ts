import { readFileSync } from 'node:fs';
import { constants, homedir } from 'node:os';
import { resolve } from 'node:path';
import { isJsonObject, jsonText } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import { durationMs } from '../../command-line/a-command';
import { stop } from '../../command-line/stopped';
import { isKey } from '../../configs/config-place';
import { reasonOf } from '../../files/system-error';
import type { OutputFormat } from '../files/output-formats';
import { outputFormatOf, outputFormats } from '../files/output-formats';
import type { PortSettings } from '../port/open-port.later';
import { listenAddressFrom } from '../port/listen-address';
import type { AgentSettings, FileSettings, ProjectSettings, SignalSettings } from './agent-settings';
import type { GivenOption, GivenOptions } from './given';
import { refuse } from './given';
import type { Flags } from './given-options';
import { givenOptions } from './given-options';

/** Parses and validates all options. An invalid one fails the command with its source and the expected form. */
export async function parseSettings(
  flags: Flags,
  variables: NodeJS.ProcessEnv,
  service: readonly string[] | undefined,
): Promise<AgentSettings> {
  const given = await givenOptions(flags, variables);
  const safeEnv = isSet(given.safeEnv);
  const files = filesIn(given.write).map((file) => (safeEnv && file.format === 'env' ? { ...file, safeEnv } : file));
  const folder = pathIn(given.writeDir);
  const isInFolder = ({ path }: FileSettings): boolean => folder !== undefined && !/[\\/]/.test(path);
  const named = files.filter(isInFolder);
  const settings: AgentSettings = {
    projects: projectsIn(given),
    app: textIn(given.app) ?? stop('failed', 'Specify the name of the service with --app NAME'),
    instance: textIn(given.instance),
    cacheDir: pathIn(given.cacheDir),
    tls: { ...pem('ca', given.ca), ...pem('cert', given.cert), ...pem('key', given.certKey) },
    files: files.filter((file) => !isInFolder(file)).map((file) => ({ ...file, path: resolve(file.path) })),
    folder: folder === undefined ? undefined : { path: resolve(folder), files: named.length > 0 ? named : undefined },
    mode: modeIn(given.mode) ?? 0o600,
    signals: listIn(given.signal).map((text) => signalFrom(text, given.signal)),
    commands: given.reload ? textsIn(given.reload, 'a command or a list of commands') : [],
    spreadMs: durationIn(given.spread) ?? 5_000,
    reloadTimeoutMs: durationIn(given.reloadTimeout) ?? 60_000,
    port: portIn(given),
    once: isSet(given.once),
    waitMs: durationIn(given.wait) ?? 30_000,
    service,
    restart: isSet(given.restart),
    safeEnv,
    stopTimeoutMs: durationIn(given.stopTimeout),
    log: oneOf(given.log, ['text', 'json']) ?? 'text',
  };
  refuseUseless(settings);
  return settings;
}

/** Rejects combinations of options that are each valid on their own. */
function refuseUseless(settings: AgentSettings): void {
  const { projects, files, folder, signals, commands, port, once, service, restart } = settings;
  const writes = files.length > 0 || folder !== undefined;
  if (once && service) stop('failed', '--once exits after writing the files, so it cannot be used with COMMAND.');
  if (once && !writes) stop('failed', '--once requires --write KEY=PATH or --write-dir FOLDER.');
  const followed = projects.flatMap(({ keys }) => keys ?? []);
  const strange = [...files, ...(folder?.files ?? [])].find(({ key }) => !followed.includes(key));
  if (strange && projects.every(({ keys }) => keys))
    stop('failed', `Cannot write ${strange.key} to ${strange.path}: --keys only includes ${followed.join(', ')}.`);
  // Allow --restart with --once, so that one config file can serve both an init run and the main run.
  if (restart && !service && !once) stop('failed', '--restart requires a command after --.');
  if (signals.length + commands.length > 0 && !writes)
    stop('failed', '--signal and --reload run when a file changes, so they require --write KEY=PATH.');
  if (!writes && !service && !port)
    stop('failed', 'Nothing to do. Specify --write KEY=PATH, --write-dir FOLDER, --listen ADDRESS or -- COMMAND.');
}

function projectsIn(given: GivenOptions): readonly ProjectSettings[] {
  const { projects, url, apiKeyFile, keys } = given;
  if (!projects) return [projectFrom(url, apiKeyFile, keys)];
  const lone = apiKeyFile ?? keys;
  if (lone) stop('failed', `${lone.place} must be set for each project when projects is used.`);
  return (projects.value as readonly JsonValue[]).map((_, n) => {
    const of = (name: string): GivenOption | undefined => given[`projects/${n}/${name}`];
    return projectFrom(of('url') ?? url, of('apiKeyFile'), of('keys'), `${projects.place}: entry ${n + 1}`);
  });
}

function projectFrom(url?: GivenOption, apiKeyFile?: GivenOption, keys?: GivenOption, place?: string): ProjectSettings {
  const where = place === undefined ? '' : `${place}: `;
  if (!url) return stop('failed', `${where}Specify the server with --url https://cg-1.example.com`);
  const urls = listIn(url);
  const wrong = urls.find((text) => !URL.canParse(text) || !/^https?:$/.test(new URL(text).protocol));
  if (wrong !== undefined || urls.length === 0)
    refuse({ ...url, value: wrong ?? '' }, 'a URL such as https://cg-1.example.com:8080');
  const file = pathIn(apiKeyFile);
  if (!apiKeyFile || file === undefined)
    return stop('failed', `${where}Specify the file with the project's API key with --api-key-file FILE`);
  // Do not echo the value, which is a secret.
  if (/^(?:cfg_|cgt_)/.test(file))
    stop('failed', `${apiKeyFile.place} must be the path of a file, not the API key itself.`);
  const wrongKey = listIn(keys).find((text) => !isKey(text));
  if (keys && wrongKey !== undefined) refuse({ ...keys, value: wrongKey }, 'a list of config keys');
  return { urls, apiKeyFile: resolve(file), keys: keys && listIn(keys) };
}

function filesIn(given: GivenOption | undefined): readonly FileSettings[] {
  if (!given) return [];
  const accepted = `KEY=PATH, with a path that ends in ${endings}`;
  const entries = isJsonObject(given.value)
    ? Object.entries(given.value).map(([name, path]) => `${name}=${textOf(path) ?? refuse(given, accepted)}`)
    : listIn(given);
  const files = entries.map((entry) => {
    const [, name = '', path = ''] = /^([^=]*)=(.+)$/s.exec(entry) ?? [];
    const format = outputFormatOf(path);
    if (!isKey(name) || !format) return refuse({ ...given, value: entry }, accepted);
    return { key: name, path: fromHome(path), format };
  });
  const paths = files.map(({ path }) => resolve(path));
  const double = files.find(({ path }, n) => paths.indexOf(resolve(path)) < n);
  if (double) stop('failed', `${given.place} lists ${double.path} twice. Each file can hold only one config.`);
  return files;
}

const endings = (Object.keys(outputFormats) as readonly OutputFormat[]).map((name) => `.${name}`).join(', ');

function signalFrom(text: string, given: GivenOption | undefined): SignalSettings {
  const [, name = '', process = ''] = /^(?:SIG)?([A-Z0-9]+):([^/]+)$/.exec(text) ?? [];
  const signal = `SIG${name}`;
  if (Object.hasOwn(constants.signals, signal)) return { signal: signal as NodeJS.Signals, process };
  return refuse({ place: given?.place ?? '', value: text }, 'a signal and a process name, such as HUP:nginx');
}

function pem(name: 'ca' | 'cert' | 'key', given: GivenOption | undefined): AgentSettings['tls'] {
  const path = pathIn(given);
  if (path === undefined) return {};
  try {
    return { [name]: readFileSync(path, 'utf8') };
  } catch (error) {
    return stop('failed', `${given?.place}: cannot read ${path}: ${reasonOf(error as Error)}.`);
  }
}

function portIn({ listen: given, allowRemote: allowed }: GivenOptions): PortSettings | undefined {
  const listen = textIn(given);
  const allowRemote = isSet(allowed);
  if (listen !== undefined) listenAddressFrom(listen, allowRemote, given?.place);
  return listen === undefined ? undefined : { listen, allowRemote };
}

/** Returns the address that `--check` connects to. */
export async function checkedAddress(flags: Flags, variables: NodeJS.ProcessEnv): Promise<string> {
  const { listen } = await givenOptions(flags, variables);
  return textIn(listen) ?? '127.0.0.1:8016';
}

function modeIn(given: GivenOption | undefined): number | undefined {
  const text = textIn(given);
  if (!given || text === undefined) return undefined;
  return /^0?[0-7]{3}$/.test(text) ? parseInt(text, 8) : refuse(given, 'an octal mode such as 0640');
}

function durationIn(given: GivenOption | undefined): number | undefined {
  const text = textIn(given);
  if (!given || text === undefined) return undefined;
  try {
    return durationMs(text);
  } catch {
    return refuse(given, 'a duration, such as 500ms, 60s or 5m');
  }
}

function isSet(given: GivenOption | undefined): boolean {
  if (!given || given.value === true) return given !== undefined;
  return oneOf(given, ['true', 'false']) === 'true';
}

function oneOf<Name extends string>(given: GivenOption | undefined, names: readonly Name[]): Name | undefined {
  const text = textIn(given);
  if (!given || text === undefined) return undefined;
  return names.find((name) => name === text) ?? refuse(given, names.join(' or '));
}

/** Converts a scalar to a string. Returns undefined for null, arrays and objects. */
const textOf = (value: JsonValue): string | undefined =>
  typeof value === 'string' ? value : value === null || typeof value === 'object' ? undefined : jsonText(value);

function textIn(given: GivenOption | undefined): string | undefined {
  return given && (textOf(given.value) || refuse(given, 'a string'));
}

const pathIn = (given: GivenOption | undefined): string | undefined => {
  const path = textIn(given);
  return path === undefined ? undefined : fromHome(path);
};

/** Expands `~`. Shells usually do not expand it after an equals sign, and a directory named `~` would be dangerous. */
const fromHome = (path: string): string => path.replace(/^~(?=\/)/, homedir());

/** Accepts a list or a comma-separated string. */
const listIn = (given: GivenOption | undefined): readonly string[] =>
  given
    ? textsIn(given, 'a string or a list of strings').flatMap((text) => text.split(',').map((part) => part.trim()))
    : [];

function textsIn(given: GivenOption, accepted: string): readonly string[] {
  const all: readonly JsonValue[] = Array.isArray(given.value) ? given.value : [given.value as JsonValue];
  return all.map((one) => textOf(one) || refuse(given, accepted));
}
