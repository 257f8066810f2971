import { Button, CloseButton } from '@mantine/core';
import { type ReactNode, useEffect, useState } from 'react';
import { messageOf } from '../api/problem';
import { Subject, useSubject } from '../api/subject';
import { ServerMessage } from './server-message';

export interface NoticeAction {
  /** The button's label. It should name what the action affects, because several notifications may be visible at once. */
  readonly label: string;
  readonly run: () => void;
}

interface Notice {
  readonly id: number;
  readonly isError: boolean;
  readonly isNeutral?: true;
  readonly message: ReactNode;
  readonly action?: NoticeAction | undefined;
  /** If absent, the notification stays until it is dismissed. */
  readonly durationMs?: number;
}

const maxNotices = 4;
const notices = new Subject<readonly Notice[]>([]);
let lastId = 0;

const showNotice = (notice: Omit<Notice, 'id'>): void =>
  notices.set([...notices.get(), { id: ++lastId, ...notice }].slice(-maxNotices));
const dismissNotice = (id: number): void => notices.set(notices.get().filter((notice) => notice.id !== id));
export const dismissAllNotices = (): void => notices.set([]);

/**
 * Shows a success notification. A notification with an action stays until it is dismissed, so that the user has time
 * to use the action.
 */
export const notifySuccess = (message: ReactNode, action?: NoticeAction, durationMs = 5_000): void =>
  showNotice({ isError: false, message, action, ...(!action && { durationMs }) });

/** Reports news that must not look like a success. */
export const notifyInfo = (message: ReactNode, action?: NoticeAction, durationMs = 30_000): void =>
  showNotice({ isError: false, isNeutral: true, message, action, ...(!action && { durationMs }) });

const notifiedErrors = new WeakSet<Error>();
export const wasNotified = (error: unknown): boolean => error instanceof Error && notifiedErrors.has(error);

export function notifyError(error: unknown, action?: NoticeAction): void {
  if (error instanceof Error) notifiedErrors.add(error);
  showNotice({
    isError: true,
    message: <ServerMessage text={messageOf(error)} />,
    action,
    ...(!action && { durationMs: 12_000 }),
  });
}

/** Reports a partial result. It stays until it is dismissed, because the user still has something to do. */
export const notifyWarning = (message: ReactNode, action?: NoticeAction): void =>
  showNotice({ isError: true, message, action });

/** The notifications in the corner of the page. */
export const Notices = () => (
  <div className="notices" aria-live="polite">
    {useSubject(notices).map((notice) => (
      <Toast key={notice.id} {...notice} />
    ))}
  </div>
);

/** A single notification. It does not time out while it is hovered or focused. */
function Toast({ id, isError, isNeutral, message, action, durationMs }: Notice) {
  const [isPaused, setIsPaused] = useState(false);
  useEffect(() => {
    if (isPaused || durationMs === undefined) return undefined;
    const timer = setTimeout(() => dismissNotice(id), durationMs);
    return () => clearTimeout(timer);
  }, [isPaused, id, durationMs]);
  const [pause, resume] = [() => setIsPaused(true), () => setIsPaused(false)];
  return (
    <div
      className="notice"
      role={isError ? 'alert' : undefined}
      data-trouble={isError || undefined}
      data-neutral={isNeutral}
      onMouseEnter={pause}
      onMouseLeave={resume}
      onFocus={pause}
      onBlur={resume}
    >
      <span>{message}</span>
      {action && (
        <Button
          size="compact-sm"
          variant="light"
          onClick={() => {
            dismissNotice(id);
            action.run();
          }}
        >
          {action.label}
        </Button>
      )}
      <CloseButton aria-label="Dismiss" onClick={() => dismissNotice(id)} />
    </div>
  );
}
