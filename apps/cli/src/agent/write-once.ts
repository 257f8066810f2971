import { dieBySignal, withSignalHandler, isStopSignal } from '../terminal/signals';
import { exitCodes } from '../terminal/command-error';
import { AgentLog } from './agent-log';
import { FileSync } from './file-sync';
import { WatchedProjects } from './watched-projects';
import { formatSeconds } from './delays';
import { CommandAction } from './reload/command-action';
import { NoSuchProcessError, SignalAction } from './reload/signal-action';
import { createValidation } from './reload/validation';
import type { AgentSettings } from './settings/agent-settings';

/** Implements `--once` without a command, as for an init container or ExecStartPre. Resolves with the exit code. */
export async function writeOnce(settings: AgentSettings): Promise<number> {
  const log = new AgentLog(settings.log);
  const projects = new WatchedProjects(settings, log, () => undefined);
  const needsReload = settings.signals.length + settings.reloadCommands.length > 0;
  const files = new FileSync(settings, needsReload, log);
  const isConnected = await projects.connect(AbortSignal.timeout(settings.waitMs));
  if (!isConnected) return fallBackToExistingFiles(settings, files, log);
  const { unmatchedKeys } = projects;
  // A directory without a list of files mirrors the watched configs, so a misspelled key would empty it.
  if (settings.folder && !settings.folder.files && unmatchedKeys.length > 0) {
    log.warn(`No files were changed, because none of these configs exists: ${unmatchedKeys.join(', ')}. Check --keys.`);
    await projects.close();
    return exitCodes.failed;
  }
  const { problems, hasMissingConfig, validationError } = await files.write(
    projects,
    createValidation(settings, new AbortController().signal),
  );
  for (const problem of problems) log.warn(problem);
  if (validationError !== undefined) log.warn(validationError);
  const missingKeys = findMissingKeys(settings, projects);
  if (missingKeys.length > 0)
    log.warn(`Config not found or not permitted: ${missingKeys.join(', ')}. Check --write and --keys.`);
  await projects.close();
  // The reload marker is set by a change in this run, or by an earlier run whose reload failed.
  const outcome =
    needsReload && files.hasPendingReload && validationError === undefined ? await reload(settings, log) : undefined;
  if (outcome === 'done') files.clearPendingReload();
  await files.waitForCleanup();
  const hasFailedWrite = problems.length + missingKeys.length > 0 || hasMissingConfig || validationError !== undefined;
  return hasFailedWrite || outcome === 'failed' ? exitCodes.failed : 0;
}

/** Decides without a node whether the files of an earlier run will do, and returns the exit code. */
function fallBackToExistingFiles({ waitMs }: AgentSettings, files: FileSync, log: AgentLog): number {
  const timeoutMessage = `No node returned the configs within ${formatSeconds(waitMs)}`;
  if (files.hasMarkedFile) {
    log.warn(`${timeoutMessage}, and the existing files may hold a candidate or a change that was not validated.`);
    return exitCodes.failed;
  }
  if (!files.allFilesExist) {
    log.warn(`${timeoutMessage}, and there are no existing files.`);
    return exitCodes.failed;
  }
  log.warn(`${timeoutMessage}. Keeping the existing files.`);
  return 0;
}

/** Returns the required configs of the files that do not exist or are not permitted. */
function findMissingKeys(settings: AgentSettings, projects: WatchedProjects): readonly string[] {
  // The cache may be older than a config, so only a node can show that a key is wrong.
  if (projects.status.source !== 'live') return [];
  const { files, folder } = settings;
  const folderKeys = folder?.files?.map(({ key }) => key) ?? folder?.keys ?? [];
  const requestedKeys = new Set([...files.map(({ key }) => key), ...folderKeys]);
  const isOptional = (key: string): boolean =>
    settings.projects.some(({ optionalKeys }) => optionalKeys?.includes(key));
  return [...requestedKeys].filter((key) => !projects.get(key) && !isOptional(key));
}

/** Runs each action once. A signal whose process is not running stays `pending`: the service may not have started yet. */
async function reload(
  { signals, reloadCommands, reloadTimeoutMs }: AgentSettings,
  log: AgentLog,
): Promise<'done' | 'pending' | 'failed'> {
  const changedAt = performance.now();
  const actions = [
    ...signals.map((signal) => new SignalAction(signal)),
    ...reloadCommands.map((command) => new CommandAction(command, reloadTimeoutMs, { shutdownGraceMs: 0 })),
  ];
  const errors: unknown[] = [];
  const shutdown = new AbortController();
  await withSignalHandler(
    (signal) => void ((isStopSignal(signal) || signal === 'SIGHUP') && shutdown.abort(signal)),
    async () => {
      for (const action of actions)
        try {
          if (!shutdown.signal.aborted) log.info(await action.run(changedAt, shutdown.signal));
        } catch (error) {
          log.warn((error as Error).message);
          errors.push(error);
        }
    },
  );
  if (shutdown.signal.aborted) dieBySignal(shutdown.signal.reason as NodeJS.Signals);
  if (errors.length === 0) return 'done';
  return errors.every((error) => error instanceof NoSuchProcessError) ? 'pending' : 'failed';
}
