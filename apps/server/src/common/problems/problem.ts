/** A problem type, as defined by RFC 9457. */
export interface Problem {
  readonly status: number;
  readonly title: string;
  /** When the problem occurs and what to do about it. Shown on the problem's page. */
  readonly explanation: string;
}
