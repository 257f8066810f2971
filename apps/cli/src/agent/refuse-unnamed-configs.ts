import { abortCommand } from '../terminal/command-error';
import { AgentLog } from './agent-log';
import { type AgentSettings, passesVariables } from './settings/agent-settings';
import { WatchedProjects } from './watched-projects';

const listTimeoutMs = 8_000;

/**
 * Fails if the command would get variables from configs that nobody named, because a config that is created for another
 * service would then reach this one. The message lists the configs that the project has now.
 */
export async function refuseUnnamedConfigs(settings: AgentSettings): Promise<void> {
  const project = settings.projects.find(({ keys }) => keys === undefined);
  if (!passesVariables(settings) || !project) return;
  const listing = { ...settings, projects: [project], files: [], folder: undefined, overridesFile: undefined };
  const silentLog = new AgentLog(settings.log, () => undefined);
  const projects = new WatchedProjects({ ...listing, once: true, service: undefined }, silentLog, () => undefined);
  await projects.connect(AbortSignal.timeout(listTimeoutMs));
  const keys = projects.keys().join(',') || 'KEY,KEY';
  await projects.close();
  const option =
    settings.projects.length > 1 ? `keys: [${keys}] to the project of ${project.apiKeyFile}` : `--keys ${keys}`;
  abortCommand(
    'failed',
    `The agent passes only named configs as variables. Add ${option}, without those that the service does not need.`,
  );
}
