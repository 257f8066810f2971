/** The disk has lost or corrupted synced data. The node must not start, because it may have lost a vote or an entry. */
export class LogDamaged extends Error {
  override readonly name = 'LogDamaged';

  constructor(
    readonly file: string,
    readonly offset: number,
    readonly reason: string,
  ) {
    super(
      `The write-ahead log is damaged: ${file} at byte ${offset}: ${reason}. This node will not start with it. ` +
        'In a cluster, remove this member, empty its DATA_DIR and database, and rejoin with a new node ID. On a ' +
        'single node, restore DATA_DIR and the database together from the same backup. Do not edit or delete ' +
        'individual log files.',
    );
  }
}

const diskFullCodes: ReadonlySet<unknown> = new Set(['ENOSPC', 'EDQUOT']);

const remedyFor = (cause: unknown): string =>
  diskFullCodes.has((cause as NodeJS.ErrnoException | undefined)?.code)
    ? '. Free up space in DATA_DIR and restart this node. No acknowledged writes were lost.'
    : '';

/**
 * A write or sync failed. The disk's contents are now unknown, so the log rejects all further writes and the process
 * must exit.
 */
export class LogPoisoned extends Error {
  override readonly name = 'LogPoisoned';

  constructor(cause: unknown) {
    const detail = cause instanceof Error ? cause.message : String(cause);
    super(`The write-ahead log failed and accepts no writes until the process restarts: ${detail}${remedyFor(cause)}`, {
      cause,
    });
  }
}
