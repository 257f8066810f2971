import { existsSync } from 'node:fs';
import { readFile, stat } from 'node:fs/promises';
import type { AgentLog } from '../agent-log';
import type { AgentValues } from '../agent-values';
import type { FileSettings } from '../settings/agent-settings';
import { removeLeftovers, replaceDurably } from './durable-file';
import type { Output, Written } from './output';
import { correctMode, logModeChange, mayBeNewer, textFor, unlessMissing, versionOf } from './output';
import { Reminder } from './reminder';

/** A file with one config. When the config is deleted, the file stays: the service still needs values. */
export class WrittenFile implements Output {
  readonly reminder: Reminder;
  #isTidy = false;
  #isMissing = false;
  /** Whether this agent has brought the file up to date before. */
  #isOwn = false;
  /** Whether the last write has left a file. */
  #isLeft = false;

  constructor(
    private readonly file: FileSettings,
    private readonly mode: number,
    /** Whether something has to be reloaded after a change. */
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
    // Somebody may have removed the file since: to look now would take that for a file that never was.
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
    // The client has already warned of a config that exists but cannot be served.
    const isUnavailable = status.unavailable?.includes(key) ?? false;
    if (!this.#isMissing && !isUnavailable)
      this.log.warn(
        isThere
          ? `There is no config ${key} any more: ${path} stays as it is.`
          : `There is no config ${key} yet: ${path} is written as soon as somebody makes it.`,
      );
    this.#isMissing = !isUnavailable;
    return isThere ? 'same' : 'missing';
  }
}
