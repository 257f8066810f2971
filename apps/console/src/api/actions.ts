// oxlint-disable-next-line no-restricted-imports -- This is the wrapper that everything else uses.
import { replaceEqualDeep, useMutation, type UseMutationOptions, type UseMutationResult } from '@tanstack/react-query';
import { useCallback, useId } from 'react';
import { Subject } from './subject';

/** A request that the user has started with a button or a form. */
export interface Action {
  /** Identifies the `useAction` that started it. */
  readonly sourceId: string;
  readonly input: unknown;
}

/** This changes synchronously, because the second click of a double click can arrive before React renders. */
export const runningActions = new Subject<readonly Action[]>([]);

const failures = new WeakMap<Action, unknown>();

/** A mutation that ignores a repeat of a running call, and keeps the open dialogs from closing until it has ended. */
export function useAction<Result, Input = void>(
  options: UseMutationOptions<Result, Error, Input>,
): UseMutationResult<Result, Error, Input> {
  const mutation = useMutation(options);
  const { mutateAsync } = mutation;
  const sourceId = useId();
  const mutate = useCallback<typeof mutation.mutate>(
    (...args) => {
      const [input] = args;
      const isRepeat = (running: Action): boolean =>
        running.sourceId === sourceId && replaceEqualDeep(running.input, input) === running.input;
      if (runningActions.get().some(isRepeat)) return;
      const action: Action = { sourceId, input };
      runningActions.set([...runningActions.get(), action]);
      const end = (): void => runningActions.set(runningActions.get().filter((running) => running !== action));
      // The mutation reports its own error.
      mutateAsync(...args)
        .catch((error: unknown) => failures.set(action, error))
        .finally(end);
    },
    [mutateAsync, sourceId],
  );
  return { ...mutation, mutate };
}

/** Calls `start`, and resolves with the errors of the actions that it started when they have ended. */
export async function runActions(start: () => void): Promise<readonly unknown[]> {
  const earlier = runningActions.get();
  start();
  const started = runningActions.get().filter((action) => !earlier.includes(action));
  await runningActions.until((running): running is readonly Action[] => running.every((it) => earlier.includes(it)));
  return started.flatMap((action) => failures.get(action) ?? []);
}
