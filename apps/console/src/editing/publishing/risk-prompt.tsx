import { lazy, Suspense } from 'react';
import { riskQuestions } from '../../api/risk-questions';
import { useSubject } from '../../api/subject';

const RiskDialog = lazy(() => import('./risk-dialog').then((module) => ({ default: module.RiskDialog })));

/** Shows the oldest open question of `retryWrite`. The console mounts it once. */
export function RiskPrompt() {
  const [question] = useSubject(riskQuestions);
  return <Suspense>{question && <RiskDialog key={question.id} question={question} />}</Suspense>;
}
