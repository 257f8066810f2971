import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { parseArgs, promisify } from 'node:util';
import { springVersions } from '../interop/clients/spring-boot-service';
import { buildStarter, installService } from '../interop/spring-starter/class-paths';
import { NodeProcess } from '../support/node/node-process';
import { createBenchDirectory } from './bench-directory';
import { password, prepareTarget, sampleConfig } from './http-target';
import { median, printTable } from './load-run';

/**
 * Compares what the starter and Spring Cloud Config's client add to the startup of a Spring MVC service, with new JVMs
 * that take turns. Needs Java and Maven.
 * `npm run bench -- spring-starter [--rounds 7 --boot 4.2.1]`
 */
const { values: options } = parseArgs({
  options: { rounds: { type: 'string', default: '7' }, boot: { type: 'string', default: springVersions[1].boot } },
});

interface Setup {
  readonly name: string;
  readonly classPath: string;
  readonly args: readonly string[];
  readonly timesMs: number[];
}

async function prepareSetups(url: string, apiKey: string): Promise<readonly [Setup, Setup, Setup]> {
  const version = springVersions.find(({ boot }) => boot === options.boot);
  if (!version) throw new Error(`--boot must be ${springVersions.map(({ boot }) => boot).join(' or ')}.`);
  const plain = await installService(version, ['mvc']);
  return [
    { name: 'Spring Boot alone', classPath: plain, args: ['--text=Hello'], timesMs: [] },
    {
      name: 'with the starter',
      classPath: `${plain}:${await buildStarter()}`,
      args: [`--spring.config.import=guardian:${url}`, `--cg.api-key=${apiKey}`],
      timesMs: [],
    },
    {
      name: "with Spring Cloud Config's client",
      classPath: await installService(version, ['mvc', 'cloud']),
      args: [`--spring.config.import=configserver:${url}/spring`, `--spring.cloud.config.password=${apiKey}`],
      timesMs: [],
    },
  ];
}

async function measureStartMs({ name, classPath, args }: Setup, cwd: string): Promise<number> {
  const common = ['--spring.application.name=orders', '--server.address=127.0.0.1', '--server.port=0'];
  const command = ['-cp', classPath, 'interop.Startup', ...common, ...args];
  const { stdout } = await promisify(execFile)('java', command, { cwd });
  const [, uptimeMs] = /^ready (\d+) Hello$/m.exec(stdout) ?? [];
  if (uptimeMs === undefined) throw new Error(`The service ${name} did not get its property:\n${stdout}`);
  return Number(uptimeMs);
}

async function main(): Promise<void> {
  const directory = createBenchDirectory();
  const node = await NodeProcess.on(join(directory, 'node'), { ADMIN_PASSWORD: password });
  await node.start();
  try {
    const configs = { application: sampleConfig(0), orders: { ...sampleConfig(1), text: 'Hello' } };
    const { apiKey } = await prepareTarget(node, 0, configs);
    const setups = await prepareSetups(node.url, apiKey);
    for (let round = 0; round < Number(options.rounds); round++)
      for (const setup of setups) setup.timesMs.push(await measureStartMs(setup, directory));

    const [plain, starter, cloud] = setups;
    const addedMs = ({ timesMs }: Setup): number => median(timesMs.map((ms, round) => ms - plain.timesMs[round]!));
    printTable(
      [`Spring Boot ${options.boot}`, 'startup ms', 'added ms'],
      setups.map((setup) => [setup.name, median(setup.timesMs).toFixed(0), addedMs(setup).toFixed(0)]),
    );
    if (addedMs(cloud) <= 0) throw new Error('Noise hides the difference. Use more rounds or a quieter machine.');
    const ratio = addedMs(starter) / addedMs(cloud);
    process.stdout.write(`The starter adds ${ratio.toFixed(2)} of the time that the client adds (target: below 1).\n`);
  } finally {
    await node.stop();
  }
}

void main();
