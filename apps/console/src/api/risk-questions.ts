import type { Warning } from '@config-guardian/values';
import { Subject } from './subject';

/** A write that the server has refused, and that waits for the user to accept its risks. */
export interface RiskQuestion {
  readonly id: number;
  readonly risks: readonly Warning[];
  readonly answer: (isAccepted: boolean) => void;
}

/** The open questions, oldest first. `RiskDialog` shows the first one. */
export const riskQuestions = new Subject<readonly RiskQuestion[]>([]);
let lastId = 0;

/** Resolves with whether the user accepts the risks. */
export const askToAccept = (risks: readonly Warning[]): Promise<boolean> =>
  new Promise((resolve) => {
    const id = ++lastId;
    const answer = (isAccepted: boolean): void => {
      riskQuestions.set(riskQuestions.get().filter((question) => question.id !== id));
      resolve(isAccepted);
    };
    riskQuestions.set([...riskQuestions.get(), { id, risks, answer }]);
  });
