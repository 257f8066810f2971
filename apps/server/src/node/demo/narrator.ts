import type { RolloutDto, RolloutSummaryDto } from '../../delivery/rollouts/api/rollouts.dto';
import type { Company } from './company';

/** Prints the result of each rollout in the demo once, and the visitor's next step. */
export class Narrator {
  /** The start times of the attempts whose results were printed. */
  readonly #reported = new Set<string>();

  constructor(
    private readonly url: string,
    private readonly company: Company,
    private readonly print: (text: string) => void,
  ) {}

  async reportResults(): Promise<void> {
    const { reviewer } = this.company;
    const { items } = await reviewer<{ items: RolloutSummaryDto[] }>('GET', '/rollouts');
    for (const { requestId, startedAt, endedAt } of items) {
      if (endedAt === null || this.#reported.has(startedAt)) continue;
      const rollout = await reviewer<RolloutDto>('GET', `/rollouts/${requestId}`);
      if (rollout.endedAt === null || rollout.recovery?.state === 'watching') continue;
      this.#reported.add(startedAt);
      this.print(`\n${describeResult(rollout).join('\n  ')}`);
      if (requestId === this.company.badRequestId && rollout.state === 'halted') this.#inviteFix(rollout);
    }
  }

  #inviteFix({ projectId }: RolloutDto): void {
    this.print(`
Now fix it: set the locale to en-GB, with a hyphen. Alan approves it. Open your change request to watch it pass.
  ${this.url}/console/projects/${projectId}/configs/checkout
`);
  }
}

function describeResult({ title, state, reason, recovery, assessments }: RolloutDto): readonly string[] {
  if (state === 'halted') return [`"${title}" was halted.`, reason ?? '', recovery?.message ?? ''];
  return [`"${title}" is published.`, ...assessments.map(({ app, message }) => `${app}: ${message}`)];
}
