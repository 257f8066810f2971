import type { Warning } from '@config-guardian/values';
import { useEffect } from 'react';
import { Subject, useSubject } from '../../api/subject';

/** An edit of the unpublished change that removes the cause of a warning. */
export interface Remedy {
  readonly label: string;
  readonly run: () => void;
}

export type FindRemedy = (warning: Warning) => Remedy | undefined;

const noRemedies: FindRemedy = () => undefined;

/** This is no React context, because `RiskDialog` is outside of the screen that has the change. */
const offered = new Subject(noRemedies);

/** Offers remedies wherever warnings are listed, while the calling component is mounted. */
export function useOfferRemedies(findRemedy: FindRemedy): void {
  useEffect(() => {
    offered.set(findRemedy);
    return () => offered.set(noRemedies);
  }, [findRemedy]);
}

export const useFindRemedy = (): FindRemedy => useSubject(offered);
