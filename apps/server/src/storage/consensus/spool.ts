import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { ConsensusNode } from './consensus-node';

/** The temporary directory for backups and imports in progress. Files left by an earlier process are deleted. */
@Injectable()
export class Spool implements OnApplicationBootstrap {
  #cleanup: Promise<unknown> | undefined;

  constructor(
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'dataDir'>,
    private readonly node: ConsensusNode,
  ) {}

  /** Deletes leftovers at startup rather than on first use, because they may fill the disk. */
  onApplicationBootstrap(): void {
    this.node.started.then(() => this.directory()).catch(() => undefined);
  }

  async directory(): Promise<string> {
    const path = join(this.settings.dataDir, 'spool');
    this.#cleanup ??= rm(path, { recursive: true, force: true }).catch((error: unknown) => {
      // The next use retries and reports the error.
      this.#cleanup = undefined;
      throw error;
    });
    await this.#cleanup;
    await mkdir(path, { recursive: true, mode: 0o700 });
    return path;
  }
}
