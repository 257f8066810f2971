/**
 * The parts of a systemd unit and its drop-ins that the manual uses. Test machines have no systemd, so the tests start
 * the service themselves.
 */
export interface Service {
  readonly account: string;
  /** Created before the start, and owned by the account. */
  readonly stateDirectory: { readonly path: string; readonly mode: string };
  readonly workingDirectory: string;
  readonly umask: string;
  readonly environmentFile: string;
  readonly environment: Readonly<Record<string, string>>;
  /** The name and source path of each credential. They are copied for the account at each start. */
  readonly credentials: readonly (readonly [string, string])[];
  readonly credentialsDirectory: string;
  readonly command: string;
}

const unit = 'config-guardian.service';
const credentials = `/run/credentials/${unit}`;

/** Parses unit files. `localize` rewrites their paths and accounts for this machine. */
export function parseService(texts: readonly string[], localize: (text: string) => string): Service {
  const settings = new Map<string, string[]>();
  for (const text of texts)
    for (const [, name = '', value = ''] of text.matchAll(/^(\w+)=(.*)$/gm))
      settings.set(name, [...(settings.get(name) ?? []), value.replaceAll('%t', '/run').replaceAll('%n', unit)]);
  const valuesOf = (name: string): readonly string[] => (settings.get(name) ?? []).map(localize);
  const lastValueOf = (name: string): string => {
    const value = valuesOf(name).at(-1);
    if (value === undefined) throw new Error(`the unit has no ${name}`);
    return value;
  };
  return {
    account: lastValueOf('User'),
    workingDirectory: lastValueOf('WorkingDirectory'),
    command: lastValueOf('ExecStart'),
    stateDirectory: {
      path: localize(`/var/lib/${settings.get('StateDirectory')?.at(-1)}`),
      mode: lastValueOf('StateDirectoryMode'),
    },
    umask: lastValueOf('UMask'),
    environmentFile: lastValueOf('EnvironmentFile'),
    environment: parseVariables(valuesOf('Environment').flatMap((line) => line.split(' '))),
    credentials: valuesOf('LoadCredential').map((value) => value.split(':') as [string, string]),
    credentialsDirectory: localize(credentials),
  };
}

/** Parses NAME=value lines. */
export function parseVariables(lines: readonly string[]): Readonly<Record<string, string>> {
  return Object.fromEntries(
    lines.filter((line) => /^\w+=/.test(line)).map((line) => line.split(/=(.*)/s, 2) as [string, string]),
  );
}

const shellQuote = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;

/** Builds a root script that prepares the service as systemd would, writes a PID file, and execs the service. */
export function startScript(service: Service, overrides: Readonly<Record<string, string>>, pidFile: string): string {
  const { account, stateDirectory, credentials, credentialsDirectory: credentialsDir } = service;
  const owner = `-o ${account} -g ${account}`;
  const variables = {
    PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
    LANG: 'C.UTF-8',
    HOME: stateDirectory.path,
    LOGNAME: account,
    USER: account,
    CREDENTIALS_DIRECTORY: credentialsDir,
    ...service.environment,
    ...overrides,
  };
  const assignments = Object.entries(variables).map(([name, value]) => shellQuote(`${name}=${value}`));
  return [
    `install -d -m ${stateDirectory.mode} ${owner} ${stateDirectory.path}`,
    `rm -rf ${credentialsDir} && install -d -m 0500 ${owner} ${credentialsDir}`,
    ...credentials.map(([name, source]) => `install -m 0400 ${owner} ${source} ${credentialsDir}/${name}`),
    `echo $$ > ${pidFile}`,
    `cd ${service.workingDirectory} && umask ${service.umask}`,
    `exec setpriv --reuid=${account} --regid=${account} --clear-groups --no-new-privs --bounding-set=-all --inh-caps=-all env -i ${assignments.join(' ')} ${service.command}`,
  ].join('\n');
}
