import type { MemberId } from './identity';
import type { LogStorage } from './storage';

export interface RaftOptions {
  readonly id: MemberId;
  readonly storage: LogStorage;
  /**
   * Returns a uniform random number in [0, 1). It is the only source of randomness, so the same seed and calls
   * reproduce a run.
   */
  readonly random: () => number;
  /** The last index that the state machine has already applied. Later entries are handed out again. */
  readonly applied?: number;
  /** A follower that hears from no leader campaigns after a random timeout of one to two times this many ticks. */
  readonly electionTicks?: number;
  readonly heartbeatTicks?: number;
  /** A failed election is retried after one to two times this many ticks. Defaults to `electionTicks`. */
  readonly candidacyTicks?: number;
  /** Run a pre-vote before raising the term, so that a member that cannot win does not disrupt the leader. */
  readonly preVote?: boolean;
  /** A leader without a live quorum steps down, and members that have recently heard from a leader refuse to vote. */
  readonly checkQuorum?: boolean;
  /** The maximum bytes of entries in one append message. */
  readonly maxSizePerMsg?: number;
  /** The maximum bytes of committed entries that are handed out but not yet reported as applied. */
  readonly maxApplyingSize?: number;
  /** The maximum bytes of uncommitted entries on the leader. Beyond it, proposals are refused as `overloaded`. */
  readonly maxUncommittedSize?: number;
  readonly maxInflightMsgs?: number;
  readonly maxInflightBytes?: number;
}

export type Settings = Required<RaftOptions>;

const mebibyte = 1024 * 1024;

/** An option set to undefined gets its default. */
export function withDefaults(options: RaftOptions): Settings {
  const electionTicks = options.electionTicks ?? 10;
  const settings: Settings = {
    id: options.id,
    storage: options.storage,
    random: options.random,
    applied: options.applied ?? 0,
    electionTicks,
    heartbeatTicks: options.heartbeatTicks ?? 1,
    candidacyTicks: options.candidacyTicks ?? electionTicks,
    preVote: options.preVote ?? true,
    checkQuorum: options.checkQuorum ?? true,
    maxSizePerMsg: options.maxSizePerMsg ?? mebibyte,
    maxApplyingSize: options.maxApplyingSize ?? 4 * mebibyte,
    maxUncommittedSize: options.maxUncommittedSize ?? 64 * mebibyte,
    maxInflightMsgs: options.maxInflightMsgs ?? 256,
    maxInflightBytes: options.maxInflightBytes ?? 64 * mebibyte,
  };
  validateSettings(settings);
  return settings;
}

const positiveSettings = [
  'electionTicks',
  'heartbeatTicks',
  'candidacyTicks',
  'maxSizePerMsg',
  'maxApplyingSize',
  'maxUncommittedSize',
  'maxInflightMsgs',
  'maxInflightBytes',
] as const;

function validateSettings(settings: Settings): void {
  for (const name of positiveSettings) {
    if (!(settings[name] > 0)) throw new RangeError(`${name} must be greater than 0, not ${settings[name]}`);
  }
  if (settings.id === '') throw new RangeError('id must not be empty');
  if (settings.electionTicks <= settings.heartbeatTicks) {
    throw new RangeError('electionTicks must be greater than heartbeatTicks, or healthy leaders would be replaced');
  }
  if (settings.maxInflightBytes < settings.maxSizePerMsg) {
    throw new RangeError('maxInflightBytes must be at least maxSizePerMsg, or one message fills the window');
  }
}
