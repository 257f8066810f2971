import { chmodSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Server } from './send-request';
import { abortCommand } from '../terminal/command-error';
import { findHomeFolder } from '../files/home-folder';
import { makeFolder } from '../files/make-folder';
import { replaceFile } from '../files/replace-file';
import { systemErrorReason } from '../files/system-error';

export interface Session extends Server {
  readonly email: string;
  /** The default project, used when neither `--project` nor `CG_PROJECT` is set. */
  readonly project?: string | undefined;
  readonly accessToken: string;
  /** Unix time in milliseconds, by the local clock. */
  readonly expiresAt: number;
  readonly refreshToken: string;
}

type Profiles = Readonly<Record<string, Session>>;

/** Stores the user's sessions in a file that only they can read. */
export class SessionStore {
  readonly #configHome: string | undefined;

  constructor(env: NodeJS.ProcessEnv) {
    const home = findHomeFolder();
    const defaultConfigHome = home === undefined ? undefined : join(home, '.config');
    this.#configHome = env['XDG_CONFIG_HOME'] || defaultConfigHome;
  }

  get(profile: string): Session | undefined {
    if (this.#configHome === undefined) return undefined;
    const profiles = this.#read();
    return Object.hasOwn(profiles, profile) ? profiles[profile] : undefined;
  }

  /**
   * Replaces a session, or removes it if `update` returns undefined. Holds a lock across processes, because refresh
   * tokens are single-use and reusing one revokes the session.
   */
  async update(
    profile: string,
    update: (current: Session | undefined) => Promise<Session | undefined>,
  ): Promise<Session | undefined> {
    const release = await this.#lock();
    try {
      // Detect a full disk before the server rotates the refresh token. Otherwise the session would be lost.
      this.#write(this.#read());
      const session = await update(this.get(profile));
      const { [profile]: _, ...otherProfiles } = this.#read();
      this.#write(session ? { ...otherProfiles, [profile]: session } : otherProfiles);
      return session;
    } finally {
      await release().catch(() => undefined);
    }
  }

  get #folder(): string {
    const configHome = this.#configHome ?? failToSave('This user has no home directory. Set HOME or XDG_CONFIG_HOME.');
    return join(configHome, 'config-guardian');
  }

  get #file(): string {
    return join(this.#folder, 'logins.json');
  }

  async #lock(): Promise<() => Promise<void>> {
    const folder = this.#folder;
    try {
      makeFolder(folder, { mode: 0o700 });
    } catch (error) {
      failToSave((error as Error).message);
    }
    // The bundle would load a CommonJS package together with this module, which every command needs.
    const { lock } = await import('proper-lockfile');
    try {
      return await lock(this.#file, {
        realpath: false,
        stale: 20_000,
        retries: { retries: 200, factor: 1.1, minTimeout: 20, maxTimeout: 300 },
        // A suspended process may lose the lock. It then either finds the session refreshed by another process or has
        // to log in again.
        onCompromised: () => undefined,
      });
    } catch (error) {
      return failToSave(`Cannot write to ${folder}: ${systemErrorReason(error as Error)}.`);
    }
  }

  #write(profiles: Profiles): void {
    try {
      replaceFile(this.#file, `${JSON.stringify(profiles, null, 2)}\n`, 0o600);
    } catch (error) {
      failToSave((error as Error).message);
    }
  }

  #read(): Profiles {
    let text: string;
    try {
      text = readFileSync(this.#file, 'utf8');
    } catch (error) {
      if (['ENOENT', 'ENOTDIR'].includes((error as NodeJS.ErrnoException).code ?? '')) return {};
      return abortCommand('failed', `Cannot read ${this.#file}: ${systemErrorReason(error as Error)}.`);
    }
    this.#restrictPermissions();
    try {
      return JSON.parse(text) as Profiles;
    } catch {
      return abortCommand('login-needed', `${this.#file} is corrupt. Delete it and log in again: cg login`);
    }
  }

  #restrictPermissions(): void {
    if ((statSync(this.#file).mode & 0o077) === 0) return;
    try {
      chmodSync(this.#file, 0o600);
    } catch {
      // The file system is read-only, so keep the permissions as they are.
    }
  }
}

const failToSave = (reason: string): never =>
  abortCommand(
    'failed',
    `Could not save your session. ${reason} In scripts, set CG_TOKEN and CG_URL instead of logging in.`,
  );
