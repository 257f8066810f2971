import { useEffect, useEffectEvent, useId } from 'react';
import type { Subject } from '../../api/subject';
import { notifyError } from '../../ui/notices';
import type { IncompleteInputs } from './edited-document';

/** Registers an input while its text is incomplete, and tells the user if the input disappears with that text. */
export function useTrackedInput(inputs: Subject<IncompleteInputs>, name: string, isIncomplete: boolean): void {
  const id = useId();
  useEffect(() => {
    if (!isIncomplete) return undefined;
    inputs.set(new Map(inputs.get()).set(id, name));
    return () => inputs.set(new Map([...inputs.get()].filter(([other]) => other !== id)));
  }, [inputs, id, name, isIncomplete]);
  const onUnmount = useEffectEvent(() => {
    if (isIncomplete) notifyError(`The incomplete input in ${name} was discarded. Check its value.`);
  });
  useEffect(() => () => onUnmount(), []);
}

/** The reason why a draft cannot be reviewed or published, if it differs from what the inputs show. */
export const describeIncomplete = (inputs: IncompleteInputs): string | undefined =>
  inputs.size === 0 ? undefined : `Incomplete input in ${[...inputs.values()].join(', ')}`;
