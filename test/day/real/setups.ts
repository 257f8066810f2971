// The command line of an instance in each set-up, as the manual gives it.
//
// Every service in `services/` behaves the same way:
// - It listens on `PORT` after `START_MS`, or then exits with 1 if an edit breaks the start.
// - It prints `day started PID EDITS`, `day ready`, `day applied EDITS` and `day crashing`. If it exits by itself in its
//   turn, it first prints `day closing`.
// - A response has the edits that served it in `x-edits`, and the cause of a failure in `x-failure`.
// - It fails requests for `COLD_MS` after it is ready, and while the file `sick` or `../incident` exists.
import { join } from 'node:path';
import { springVersions } from '../../interop/clients/spring-boot-service';
import { buildStarter, installLibraries } from '../../interop/spring-starter/class-paths';
import { fastJvmStart, install } from '../../interop/tools/install';
import { appName, configKeys, type Plan } from '../world';

export interface Address {
  readonly name: string;
  readonly port: number;
  /** The port of an agent's `--ready-listen`. */
  readonly agentPort: number;
}

export interface Command {
  readonly program: string;
  readonly args: readonly string[];
  readonly variables?: Readonly<Record<string, string>>;
}

export interface Setup {
  /** The command also gets `CG_URL`, `CG_API_KEY_FILE`, `CG_APP` and `CG_INSTANCE`. */
  commandOf(address: Address): Command;
  readonly readiness: { readonly path: string; readonly port: 'port' | 'agentPort' };
}

/** The nodes and the key that an agent connects with. */
export interface Connection {
  readonly nodeUrls: readonly string[];
  readonly apiKeyFile: string;
}

const dist = join(process.cwd(), 'dist');
export const cgPath = join(dist, 'apps', 'cli', 'cg.js');
const services = join(__dirname, 'services');

export async function installSetup(plan: Plan, connection: Connection): Promise<Setup> {
  const { setup } = plan;
  switch (setup) {
    case 'live-sdk':
    case 'startup-sdk':
      return { commandOf: () => nodeService(setup), readiness: { path: '/health', port: 'port' } };
    case 'agent':
    case 'agent-metrics':
    case 'agent-counter':
      return behindAgent(nodeService('variables'), plan, connection);
    case 'agent-pool':
      return behindAgent(await installGunicorn(), plan, connection);
    case 'starter':
      return installSpring(plan);
  }
}

const nodeService = (source: 'live-sdk' | 'startup-sdk' | 'variables'): Command => ({
  program: process.execPath,
  args: [join(services, 'service.cjs')],
  variables: { SOURCE: source, LIBRARY: join(dist, 'libs', 'client') },
});

function behindAgent(service: Command, { setup, maxUnavailable }: Plan, { nodeUrls, apiKeyFile }: Connection): Setup {
  const commandOf = ({ name, port, agentPort }: Address): Command => ({
    ...service,
    program: process.execPath,
    args: [
      [cgPath, 'agent', '--url', nodeUrls.join(), '--api-key-file', apiKeyFile],
      ['--app', appName, '--instance', name, '--cache-dir', 'cache'],
      ['--keys', configKeys.join(), '--restart', '--max-unavailable', maxUnavailable],
      ['--health', `http://127.0.0.1:${port}/health`, '--ready-listen', `127.0.0.1:${agentPort}`],
      setup === 'agent-metrics' ? ['--metrics', `http://127.0.0.1:${port}/metrics`] : [],
      setup === 'agent-counter' ? ['--count-requests'] : [],
      ['--', service.program, ...service.args],
    ].flat(),
  });
  return { commandOf, readiness: { path: '/ready', port: 'agentPort' } };
}

async function installGunicorn(): Promise<Command> {
  const script = 'python3 -m venv venv; venv/bin/pip install --quiet -r requirements.txt';
  const folder = await install('day-gunicorn', script, join(services, 'gunicorn'));
  return {
    program: join(folder, 'venv', 'bin', 'gunicorn'),
    args: ['--config', join(folder, 'settings.py')],
    variables: { PYTHONPATH: `${folder}:${join(process.cwd(), 'libs', 'python')}` },
  };
}

async function installSpring({ maxUnavailable }: Plan): Promise<Setup> {
  const libraries = `${await buildStarter()}:${await installLibraries(springVersions[0], ['mvc', 'actuator'])}`;
  const script = `javac -J-XX:TieredStopAtLevel=1 -parameters -cp '${libraries}' -d classes Web.java`;
  const classPath = `${await install('day-spring', script, join(services, 'spring'))}/classes:${libraries}`;
  const commandOf = ({ port }: Address): Command => ({
    program: 'java',
    args: [
      [...fastJvmStart, '-Xmx128m', '-Djava.io.tmpdir=.', '-cp', classPath, 'day.Web'],
      [
        `--spring.application.name=${appName}`,
        '--spring.config.import=guardian:',
        `--cg.config-names=${configKeys.join()}`,
      ],
      [`--cg.max-unavailable=${maxUnavailable}`, '--cg.cache-file=cache/configs.json', '--cg.wait=60s'],
      ['--server.address=127.0.0.1', `--server.port=${port}`, '--management.endpoint.health.probes.enabled=true'],
      ['--spring.main.banner-mode=off', '--logging.level.root=warn', '--logging.level.invalid.configguardian=info'],
    ].flat(),
  });
  return { commandOf, readiness: { path: '/actuator/health/readiness', port: 'port' } };
}
