import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { AgentOption } from './agent-options';
import { agentOptions, fileOption } from './agent-options';

it('lists every option in the agent guide, with its --help text', () => {
  const guide = readFileSync(join('docs', 'clients', 'agent.md'), 'utf8');
  const documented = [...guide.matchAll(/^\| `(--.*?)` +\| `(CG_\w+)` +\| (.*?) +\|$/gm)].map(([, ...cells]) => cells);
  const all: readonly AgentOption[] = [...Object.values(agentOptions), fileOption];
  expect(documented).toEqual(all.map(({ flag, variable, help }) => [flag, variable, help]));
});
