import type { AgentLog } from './agent-log';
import { isPortClosed } from './service-probe';
import type { AgentSettings } from './settings/agent-settings';
import type { DeliveredConfigs } from './turns/running-values';

/** Whether the agent writes files, and nothing makes the service read them again. */
export function reportsUnreadFiles(settings: Partial<AgentSettings>): boolean {
  const { files = [], folder, signals = [], reloadCommands = [], restart, watchesFiles } = settings;
  const reloads = restart === true || signals.length + reloadCommands.length > 0;
  return (files.length > 0 || folder !== undefined) && !reloads && !watchesFiles;
}

/**
 * Finds the candidates in files that nothing tells the service to read. It has such a candidate only after its next
 * start, so until then its health says nothing about the candidate.
 */
export class UnreadCandidates {
  /** The configs in the files, after the last write. */
  #written: DeliveredConfigs | undefined;
  /** The configs that the service has started with. Empty while they are unknown. */
  #loaded: DeliveredConfigs = new Map();
  /** The configs in the files when the service's port was first found closed. It restarts with these or later ones. */
  #writtenWhileDown: DeliveredConfigs | undefined;

  constructor(
    private readonly settings: AgentSettings,
    /** Whether files from an earlier run exist, without which the service cannot have started. */
    private readonly hadFiles: boolean,
    private readonly inspect: () => DeliveredConfigs,
    private readonly log: AgentLog,
  ) {}

  get keys(): readonly string[] {
    const unread = [...this.inspect()].filter(
      ([key, { text, candidate }]) => candidate && this.#isInFile(key) && this.#loaded.get(key)?.text !== text,
    );
    return unread.map(([key]) => key).sort();
  }

  onWritten(): void {
    const isFirstWrite = this.#written === undefined;
    this.#written = this.inspect();
    if (isFirstWrite && (!this.hadFiles || this.settings.service)) this.#loaded = this.#written;
    const describe = (key: string): string =>
      `The candidate of ${key} is pending until the service restarts. Add --restart, --reload or --signal, or ` +
      '--watches-files if the service rereads its files.';
    this.log.warnIfNew('unread candidates', this.keys.map(describe));
  }

  /** Called when the agent starts the service. */
  onStarted(): void {
    this.#loaded = this.#written ?? this.#loaded;
  }

  /** A port that was closed and then passes a probe shows that the service's own supervisor has restarted it. */
  onProbe(error: string | undefined): void {
    if (error === undefined) {
      this.#loaded = this.#writtenWhileDown ?? this.#loaded;
      this.#writtenWhileDown = undefined;
    } else if (isPortClosed(error)) this.#writtenWhileDown ??= this.#written;
  }

  #isInFile(key: string): boolean {
    const { files, folder } = this.settings;
    const holdsEveryConfig = folder !== undefined && !folder.files;
    return holdsEveryConfig || [...files, ...(folder?.files ?? [])].some((file) => file.key === key);
  }
}
