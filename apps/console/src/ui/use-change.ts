import { notifySuccess, notifyError } from './notices';
import { useAction } from '../api/actions';
import { type AcceptQuery, type IdempotencyHeader, retryWrite } from '../api/retry-write';

export interface ChangeOptions<Input, Result> {
  /** Builds the success message. */
  readonly successMessage?: (result: Result, input: Input) => string;
  readonly onDone?: (result: Result, input: Input) => void;
  /** Suppresses the error notification, for forms that show errors inline. */
  readonly showsErrorsInline?: boolean;
}

/** A mutation that is retried until its outcome is known, and asks the user to accept any risks. */
export const useChange = <Input, Result>(
  send: (input: Input, header: IdempotencyHeader, query: AcceptQuery) => Promise<Result>,
  { successMessage, onDone, showsErrorsInline = false }: ChangeOptions<Input, Result> = {},
) =>
  useAction({
    mutationFn: (input: Input) => retryWrite((header, query) => send(input, header, query)),
    onSuccess: (result, input) => {
      if (successMessage) notifySuccess(successMessage(result, input));
      onDone?.(result, input);
    },
    onError: (error) => void (!showsErrorsInline && notifyError(error)),
  });
