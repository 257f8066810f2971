import type { RolloutDto, RolloutSummaryDto } from '../../safety/rollouts/api/rollouts.dto';
import type { ActivityDto } from '../../views/activity/activity.dto';
import type { Company } from './company';

/** Prints the result of each rollout and harmful change in the demo once, and the visitor's next step. */
export class Narrator {
  /** The start times of the attempts whose results were printed. */
  readonly #reported = new Set<string>();
  /** The log indexes of the changes that were reported as worse, until they recover. */
  readonly #worseIndexes = new Set<number>();
  #hasInvitedDirectChange = false;

  constructor(
    private readonly url: string,
    private readonly company: Company,
    private readonly print: (text: string) => void,
  ) {}

  async reportResults(): Promise<void> {
    await this.#reportRollouts();
    await this.#reportHealth();
  }

  async #reportRollouts(): Promise<void> {
    const { reviewer } = this.company;
    const { items } = await reviewer<{ items: RolloutSummaryDto[] }>('GET', '/rollouts');
    for (const { requestId, startedAt, endedAt } of items) {
      if (endedAt === null || this.#reported.has(startedAt)) continue;
      const rollout = await reviewer<RolloutDto>('GET', `/rollouts/${requestId}`);
      if (rollout.endedAt === null || rollout.recovery?.state === 'watching') continue;
      this.#reported.add(startedAt);
      this.print(`\n${describeResult(rollout).join('\n  ')}`);
      if (requestId === this.company.badRequestId && rollout.state === 'halted') this.#inviteFix(rollout);
      if (rollout.state === 'finished' && !this.#hasInvitedDirectChange) this.#inviteDirectChange();
    }
  }

  async #reportHealth(): Promise<void> {
    const { items } = await this.company.reviewer<{ items: ActivityDto[] }>('GET', '/activity');
    for (const { index, health, items: configs } of items) {
      if (health?.suspects[0] !== index) continue;
      const keys = configs.map(({ key }) => key).join(', ');
      if (health.state === 'worse' && !this.#worseIndexes.has(index)) {
        this.#worseIndexes.add(index);
        this.print(`
The storefront is worse after the change to ${keys}.
  ${health.message}
Nothing is undone automatically. Click "Undo this change" in the console's red banner.
`);
      }
      if (health.state === 'recovered' && this.#worseIndexes.delete(index))
        this.print(`\nThe storefront has recovered. Activity keeps the record:\n  ${this.url}/console/activity`);
    }
  }

  #inviteDirectChange(): void {
    this.#hasInvitedDirectChange = true;
    this.print(`
Changes without stages are watched too. In staging, set the locale to en_GB, with an underscore, and publish it.
Within about half a minute, the console names your change.
  ${this.url}/console/projects/${this.company.stagingId}/configs/checkout
`);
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
