import { freePort } from '../../support/common/free-port';
import { Program, tryGet } from '../../support/processes/program';
import { withoutTools } from '../../support/runner/skip-reasons';
import { installFromCondaForge } from './install';

export const withoutConsul = withoutTools('micromamba', 'flock');

export interface Consul {
  readonly url: string;
  /** The path of the `consul` program, for commands such as `consul kv export -http-addr=URL`. */
  readonly executable: string;
  readonly program: Program;
  stop(): Promise<void>;
}

/** Starts an empty in-memory Consul on free loopback ports. */
export async function startConsul(...extraSettings: readonly string[]): Promise<Consul> {
  const executable = await installFromCondaForge('consul', '1.7.3');
  const [http, server, serf] = [await freePort(), await freePort(), await freePort()];
  const settings = [
    `ports { http = ${http} server = ${server} serf_lan = ${serf} serf_wan = -1 dns = -1 grpc = -1 }`,
    'disable_update_check = true',
    'connect { enabled = false }',
    ...extraSettings,
  ];
  const program = new Program(executable, [
    ...'agent -dev -node=interop -bind=127.0.0.1 -client=127.0.0.1 -log-level=warn'.split(' '),
    ...settings.map((setting) => `-hcl=${setting}`),
  ]);
  const url = `http://127.0.0.1:${http}`;
  await program.until('Consul is healthy', async () =>
    (await tryGet(`${url}/v1/health/node/interop`))?.includes('passing'),
  );
  return { url, executable, program, stop: () => program.stop() };
}
