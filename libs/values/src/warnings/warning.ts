import { shorten } from '../text/shorten';

/** A write with a risk is refused unless the request accepts it. A hint never refuses a write. */
export const warningLevels = {
  'config-emptied': 'risk',
  'config-shrunk': 'risk',
  'deletes-followed-config': 'risk',
  'plain-password': 'risk',
  'secret-replaced': 'risk',
  'secret-shared': 'risk',
  'reference-unresolved': 'risk',
  'placeholder-unresolved': 'risk',
  'cipher-unresolved': 'risk',
  'boolean-becomes-flag': 'risk',
  'flag-malformed': 'risk',
  'flag-id-whitespace': 'risk',
  'halted-change-repeated': 'risk',
  'rollout-interrupted': 'risk',
  'expiry-changed': 'risk',
  'temporary-value-restored': 'risk',
  'secret-rotated-since': 'risk',
  'rollback-reversed': 'risk',
  'undo-incomplete': 'risk',
  'promotion-incomplete': 'risk',
  'promotion-outdated': 'risk',
  'import-incomplete': 'risk',
  'replaced-text-returns': 'risk',
  'key-in-use': 'risk',
  'not-checked': 'risk',
  'rotation-halted': 'hint',
  'restarts-stopped': 'hint',
  'expiry-ended': 'hint',
  'field-misspelled': 'hint',
  'spring-property-duplicated': 'hint',
} as const;

export type WarningCode = keyof typeof warningLevels;

export interface WarningSubject {
  readonly projectId: string;
  readonly key?: string;
  readonly pointer?: string;
  readonly secret?: string;
  readonly requestId?: string;
}

/** Advice about a write that is valid, but probably a mistake. It never quotes a value. */
export interface Warning extends WarningSubject {
  /** A `WarningCode`, or a code of a newer server. */
  readonly code: string;
  readonly level: 'risk' | 'hint';
  readonly message: string;
}

/** The limit applies to each code, so that a capped list still names every kind of risk. */
export const maxWarningsPerCode = 20;
const maxTextLength = 1_000;

/** Copies only the fields of `WarningSubject`, so `subject` may be an object that also holds contents. */
export function createWarning(code: WarningCode, subject: WarningSubject, message: string): Warning {
  const { projectId, key, pointer, secret, requestId } = subject;
  return {
    code,
    level: warningLevels[code],
    projectId,
    ...(key !== undefined && { key }),
    ...(pointer !== undefined && { pointer: shorten(pointer, maxTextLength) }),
    ...(secret !== undefined && { secret }),
    ...(requestId !== undefined && { requestId }),
    message: shorten(message, maxTextLength),
  };
}

/** Keeps the first warnings of each code. Risks come first, so that hints with the same code cannot displace them. */
export function capWarnings(warnings: readonly Warning[]): readonly Warning[] {
  const risks = warnings.filter(({ level }) => level === 'risk');
  const hints = warnings.filter(({ level }) => level === 'hint');
  const counts = new Map<string, number>();
  return [...risks, ...hints].filter(({ code }) => {
    const count = counts.get(code) ?? 0;
    counts.set(code, count + 1);
    return count < maxWarningsPerCode;
  });
}

/** Formats the path of a value, such as `checkout#/port`. */
export const formatConfigPath = (key: string, pointer: string): string =>
  pointer === '' ? key : `${key}#${shorten(pointer)}`;
