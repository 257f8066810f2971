import { Button, CloseButton } from '@mantine/core';
import type { ReactNode } from 'react';
import { useEffect, useState } from 'react';
import { messageOf } from '../api/problem';
import { Subject, useSubject } from '../api/subject';

interface Action {
  /** Names what it undoes, because several notifications may be visible at once. */
  readonly label: string;
  readonly run: () => void;
}

interface Notice {
  readonly id: number;
  readonly isTrouble: boolean;
  readonly message: ReactNode;
  readonly action?: Action | undefined;
  /** If absent, the notification stays until it is dismissed. */
  readonly staysMs?: number;
}

const most = 4;
const notices = new Subject<readonly Notice[]>([]);
let lastId = 0;

const showNotice = (notice: Omit<Notice, 'id'>): void =>
  notices.set([...notices.get(), { id: ++lastId, ...notice }].slice(-most));
const close = (id: number): void => notices.set(notices.get().filter((notice) => notice.id !== id));

/**
 * Shows a success notification. One with an action stays until dismissed, because there is no telling how long the
 * action is needed.
 */
export const tellDone = (message: ReactNode, action?: Action, staysMs = 5_000): void =>
  showNotice({ isTrouble: false, message, action, ...(!action && { staysMs }) });

export const tellTrouble = (error: unknown, action?: Action): void =>
  showNotice({ isTrouble: true, message: messageOf(error), action, ...(!action && { staysMs: 12_000 }) });

/** The notifications in the corner of the page. */
export const Notices = () => (
  <div className="notices" aria-live="polite">
    {useSubject(notices).map((notice) => (
      <OneNotice key={notice.id} {...notice} />
    ))}
  </div>
);

/** Does not time out while hovered or focused. */
function OneNotice({ id, isTrouble, message, action, staysMs }: Notice) {
  const [isHeld, setIsHeld] = useState(false);
  useEffect(() => {
    if (isHeld || staysMs === undefined) return undefined;
    const timer = setTimeout(() => close(id), staysMs);
    return () => clearTimeout(timer);
  }, [isHeld, id, staysMs]);
  const [hold, letGo] = [() => setIsHeld(true), () => setIsHeld(false)];
  return (
    <div
      className="notice"
      role={isTrouble ? 'alert' : undefined}
      data-trouble={isTrouble || undefined}
      onMouseEnter={hold}
      onMouseLeave={letGo}
      onFocus={hold}
      onBlur={letGo}
    >
      <span>{message}</span>
      {action && (
        <Button
          size="compact-sm"
          variant="light"
          onClick={() => {
            close(id);
            action.run();
          }}
        >
          {action.label}
        </Button>
      )}
      <CloseButton aria-label="Dismiss" onClick={() => close(id)} />
    </div>
  );
}
