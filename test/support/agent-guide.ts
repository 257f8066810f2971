import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseSessionSteps } from './documented-session';
import { freePort } from './free-port';
import { GuideReader, readGuide, shellStep } from './guide-reader';
import { describeUnless, withoutTools } from './skip-reasons';
import { NodeProcess } from './node-process';

const guide = 'docs/clients/agent.md';
const steps = parseSessionSteps(readGuide(guide));
const login = parseSessionSteps(readGuide('docs/quickstart.md')).slice(0, 1);

const languages = new Set(steps.flatMap(({ needs }) => needs ?? []).filter((tag) => tag !== 'setup'));

/** Sends a running service one order before a config change, and one after it. */
const ordersAroundChange = (service: string): string => `
  export CG_PROJECT=webshop
  cg set 'checkout#/currency' EUR > /dev/null 2>&1
  cg wait checkout 2> /dev/null
  mkfifo orders
  ${service} < orders > receipts &
  exec 3> orders
  echo first >&3
  until [ -s receipts ]; do sleep 0.1; done
  cg set 'checkout#/currency' SEK > /dev/null 2>&1
  cg wait checkout 2> /dev/null
  echo second >&3
  exec 3>&-
  wait $!
  cat receipts
  rm orders receipts
`;

/** Follows the agent's guide, without the examples that need one of the `omittedTools`. */
export function describeAgentGuide(omittedTools: readonly string[] = []): void {
  const missingTools = [...languages].filter((tool) => omittedTools.includes(tool) || withoutTools(tool) !== undefined);
  for (const tool of missingTools)
    if (!omittedTools.includes(tool)) process.stderr.write(`NOT CHECKED: the ${tool} example: ${withoutTools(tool)}\n`);

  /** The commands that start the example services, each of which reads orders from stdin. */
  const services = steps
    .filter(({ needs = '' }) => !missingTools.includes(needs))
    .flatMap(({ commands }) => /^echo order-1 \| (.*)\n$/.exec(commands)?.[1] ?? []);

  describeUnless(withoutTools('bash', 'curl', 'mkfifo', 'npm'), guide, () => {
    const directory = mkdtempSync(join(tmpdir(), 'from-any-language-'));
    let node: NodeProcess;
    let reader: GuideReader;

    beforeAll(async () => {
      node = await NodeProcess.onTestServer(join(directory, 'data'));
      await node.start();
      reader = new GuideReader(directory, node.url);
      reader.installCli();
    });
    afterAll(async () => {
      await node.stop();
      rmSync(directory, { recursive: true, force: true });
    });

    it('shows the actual output, and its example services pick up a change without a restart', async () => {
      expect([...languages].sort()).toEqual(['go', 'java', 'nginx', 'python3']);
      expect(services).toHaveLength(4 - missingTools.filter((tool) => tool !== 'nginx').length);
      const { actual, documented, afterOutput } = await reader.follow(guide, {
        before: login,
        after: services.map((service) => shellStep(ordersAroundChange(service))),
        missingTools,
        ports: { 8016: await freePort(), 9443: await freePort() },
      });
      expect(actual).toEqual(documented);
      expect(afterOutput).toEqual(services.map(() => 'first EUR\nsecond SEK\n'));
    });
  });
}
