import type { Warning } from '@config-guardian/values';
import { useState } from 'react';
import { hasCode } from '../../api/problem';

export type SendWrite = <Result>(
  send: (query: { strict?: boolean; accept?: string }) => Promise<Result>,
) => Promise<Result>;

/** For a write that has no dry run. The server refuses a risky attempt, and the next one accepts the reported risks. */
export function useStrictWrite() {
  const [warnings, setWarnings] = useState<readonly Warning[]>([]);
  const accept = warnings.map(({ code }) => code).join() || undefined;
  const sendStrictly: SendWrite = (send) =>
    send({ strict: true, accept }).catch((error: unknown) => {
      if (!hasCode(error, 'risky-change')) throw error;
      setWarnings(error.document?.warnings ?? []);
      throw new Error('Nothing was saved. To accept the risk, submit again.');
    });
  return { warnings, sendStrictly };
}
