import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseSessionSteps } from './documented-session';
import { freePort } from '../common/free-port';
import { type GuideReader, readGuide, shellStep } from './guide-reader';

/** Runs the commands of an example's README on its own files, with free ports, and expects the documented output. */
export async function expectExampleToWork(reader: GuideReader, directory: string, name: string): Promise<void> {
  const ports = { 3000: await freePort(), 8016: await freePort(), 9443: await freePort() };
  cpSync('examples', join(directory, 'examples'), { recursive: true });
  const nginxConfig = join(directory, 'examples/nginx/nginx.conf');
  writeFileSync(nginxConfig, readFileSync(nginxConfig, 'utf8').replace(':9443', `:${ports[9443]}`));
  // A proxy in front of the registry may have a private CA.
  const certificates = ['NODE_EXTRA_CA_CERTS', 'PIP_CERT', 'SSL_CERT_FILE']
    .filter((variable) => process.env[variable])
    .map((variable) => `${variable}='${process.env[variable]}'`);
  const variables = `export TMPDIR="$PWD" ${certificates.join(' ')}\n`;
  const before = [shellStep(variables), ...parseSessionSteps(readGuide('docs/quickstart.md')).slice(0, 1)];
  const { actual, documented } = await reader.follow(`examples/${name}/README.md`, { before, ports });
  expect(documented).not.toEqual([]);
  expect(actual).toEqual(documented);
}
