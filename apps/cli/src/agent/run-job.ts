import { startProgram } from '../processes/child-program';
import { initWarning } from '../processes/init-process';
import { type ProgramResult, runToExit } from '../processes/run-to-exit';
import { abortCommand } from '../terminal/command-error';
import { AgentLog } from './agent-log';
import { formatSeconds } from './delays';
import { refuseUnnamedConfigs } from './refuse-unnamed-configs';
import { ServedValues } from './served-values';
import { buildServiceVariables } from './service-variables';
import type { AgentSettings } from './settings/agent-settings';
import { WatchedProjects } from './watched-projects';

/** Implements `--once -- COMMAND`: runs the command with the published values, and ignores later changes. */
export async function runJob(settings: AgentSettings): Promise<ProgramResult> {
  await refuseUnnamedConfigs(settings);
  const [name = '', ...args] = settings.service ?? [];
  // Cron mails every output, so a run without problems prints nothing.
  const log = new AgentLog(settings.log, undefined, 'warning');
  const variables = { ...process.env, ...(await readVariables(settings, log)) };
  const warning = initWarning();
  if (warning !== undefined) log.warn(warning);
  const tree = startProgram(name, args, variables, 'Select only the configs that it needs with --keys KEY,KEY');
  return runToExit(tree, name, (message) => log.warn(message));
}

async function readVariables(settings: AgentSettings, log: AgentLog): Promise<Readonly<Record<string, string>>> {
  const projects = new WatchedProjects(settings, log, () => undefined);
  if (!(await projects.connect(AbortSignal.timeout(settings.waitMs))))
    abortCommand(
      'failed',
      `The job did not run: no node returned the configs within ${formatSeconds(settings.waitMs)}.`,
    );
  try {
    const missingKeys = findRequiredKeys(settings).filter((key) => !projects.peek(key));
    if (missingKeys.length > 0)
      abortCommand('failed', `The job did not run: config not found: ${missingKeys.join(', ')}. Check --keys.`);
    return buildServiceVariables(new ServedValues(projects), projects.failures, settings, log).variables;
  } finally {
    await projects.close();
  }
}

const findRequiredKeys = ({ projects }: AgentSettings): readonly string[] =>
  projects.flatMap(({ keys = [], optionalKeys = [] }) => keys.filter((key) => !optionalKeys.includes(key)));
