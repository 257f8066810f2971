import { existsSync } from 'node:fs';
import { readFile, stat } from 'node:fs/promises';
import type { AgentLog } from '../agent-log';
import type { AgentValues } from '../agent-values';
import type { FileSettings } from '../settings/agent-settings';
import { removeLeftovers, replaceDurably } from './durable-file';
import type { Output, Written } from './output';
import { correctMode, logModeChange, mayBeNewer, textFor, unlessMissing, versionOf } from './output';
import { Reminder } from './reminder';

/**
 * A file that holds one config. The file is kept when the config is deleted, because the service still needs values.
 */
export class WrittenFile implements Output {
  readonly reminder: Reminder;
  #isTidy = false;
  #isMissing = false;
  /** Whether this agent has synced the file at least once. */
  #isOwn = false;
  /** Whether the file existed after the last write. */
  #isLeft = false;

  constructor(
    private readonly file: FileSettings,
    private readonly mode: number,
    /** Whether a change requires a reload. */
    private readonly isReloaded: boolean,
    private readonly log: AgentLog,
  ) {
    this.reminder = Reminder.besideFile(file.path);
  }

  get isThere(): boolean {
    return existsSync(this.file.path);
  }

  get isGone(): boolean {
    return this.#isLeft && !this.isThere;
  }

  async write(values: AgentValues): Promise<Written> {
    this.#isLeft = false;
    const written = await this.#write(values);
    // Do not check the disk here: a file that was deleted right after the write would look as if it had never existed.
    this.#isLeft = written !== 'missing';
    return written;
  }

  async #write(values: AgentValues): Promise<Written> {
    const { key, path } = this.file;
    const version = versionOf(key, values);
    const text = await textFor(this.file, values);
    const held = await unlessMissing(path, readFile(path, 'utf8'));
    if (text === undefined) return this.#leave(held !== undefined, values);
    this.#isMissing = false;
    if (held !== undefined && held !== text && !this.#isOwn && mayBeNewer((await stat(path)).mtimeMs, values))
      return 'kept';
    this.#isOwn = true;
    if (held === text) {
      await correctMode(this.log, path, this.mode);
      return 'same';
    }
    if (!this.#isTidy) await removeLeftovers(path);
    this.#isTidy = true;
    if (this.isReloaded) await this.reminder.set();
    const before = await unlessMissing(path, stat(path));
    await replaceDurably(path, text, this.mode);
    if (before) logModeChange(this.log, path, before.mode, this.mode);
    this.log.info(`Wrote ${path}: ${version}.`, { path, key, version: values.get(key)?.version });
    return 'changed';
  }

  #leave(isThere: boolean, { status }: AgentValues): Written {
    const { key, path } = this.file;
    // The SDK has already logged a warning for a config that exists but cannot be served.
    const isUnavailable = status.unavailable?.includes(key) ?? false;
    if (!this.#isMissing && !isUnavailable)
      this.log.warn(
        isThere
          ? `Config ${key} no longer exists. Keeping ${path}.`
          : `Config ${key} does not exist yet. ${path} will be written once it is created.`,
      );
    this.#isMissing = !isUnavailable;
    return isThere ? 'same' : 'missing';
  }
}
