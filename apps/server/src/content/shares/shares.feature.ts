import type { Feature } from '../../storage/consensus/command.registry';
import { keepCopy } from './commands/keep-copy.command';
import { linkConfig } from './commands/link-config.command';
import { shareConfig } from './commands/share-config.command';
import { unlinkConfig } from './commands/unlink-config.command';
import { unshareConfig } from './commands/unshare-config.command';

/** Shares and links configs. The tables and the writing of copies are in `configs/`, because every write needs them. */
export const sharesFeature: Feature = {
  commands: [shareConfig, unshareConfig, linkConfig, unlinkConfig, keepCopy],
  tags: { 'Shared configs': 'Share a config with other projects, which link it as a read-only copy.' },
  module: async () => (await import('./shares.module.js')).SharesModule,
};
