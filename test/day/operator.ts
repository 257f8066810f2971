// Generates a day's actions. Some are spontaneous, and others are what a person on call would do next. The choices
// depend only on the seed and on what the world returns, so a day on the virtual clock repeats exactly.
import { Random } from '../sim/random';
import { countsRequests, hasAgent, takesTurns } from './history';
import type { Situation } from './situation';
import {
  type Action,
  type ConfigKey,
  type Effect,
  maxManualStartDelayMs,
  type Plan,
  type Publish,
  requiredStages,
  type SetupName,
  setupNames,
  type Stage,
} from './world';

const maxInstances = 8;
/** The operator waits this long for a rollout of the culprit's config, and then overwrites that config. */
const maxLockMs = 360_000;
/** A quiet period ends when the restarts are complete, or after this time, which exceeds the oracle's limit for them. */
const maxQuietMs = 1_200_000;
const stagesOf = (seconds: number, ...percents: number[]): readonly Stage[] =>
  percents.map((percent) => ({ percent, seconds }));
const defaultStages = stagesOf(600, 10, 50, 100);
const shortStages = [requiredStages, stagesOf(90, 10, 50, 100), stagesOf(120, 50, 100), stagesOf(120, 100)];

/** Consecutive seeds take the set-ups in turn. */
export function drawPlan(seed: number, setup: SetupName = setupNames[seed % setupNames.length]!): Plan {
  const random = new Random(seed).fork();
  const instanceCount = random.pick([1, 2, 2, 3, 3, 4, 4, maxInstances])!;
  const listensAfterMs = 1_000 * (setup === 'starter' ? random.between(8, 25) : random.between(1, 12));
  const coldMs = 1_000 * random.pick([0, 0, 0, random.between(1, 14), 15])!;
  const requiresStages = random.happens(0.25);
  const warmUpMs = hasAgent(setup) && random.happens(0.35) ? 1_000 * random.between(5, 25) : 0;
  return {
    seed,
    setup,
    instanceCount,
    startMs: listensAfterMs + warmUpMs,
    warmUpMs,
    coldMs,
    requiresStages,
    maxUnavailable: random.pick(['1', '25%', '2', '50%'] as const)!,
    hasBackOff: setup === 'starter' && random.happens(0.35),
    hasProbeFaults: takesTurns(setup),
  };
}

/** Returns undefined if the action does not fit the situation. */
type Move = () => Action | undefined;

export class Operator {
  private readonly random: Random;
  private now = 0;
  private editCount = 0;
  private nextMoveAt: number;
  private followUps: { readonly at: number; readonly move: Move }[] = [];
  private remedy: { readonly givesUpAt: number; alarmedAt?: number; readonly reactionMs: number } | undefined;
  private nextRestartAt: number | undefined;
  private manualStartAt: number | undefined;
  private hasStartedManually = false;
  private lastActionAt = 0;
  private isQuiet = false;

  /** The spontaneous moves, with their weights. */
  private readonly moves: (readonly [number, Move])[] = [
    [18, () => this.publish('harmless', false)],
    [10, () => this.publish('harmless', true)],
    [12, () => this.publish('fails-requests', false)],
    [7, () => this.publish('fails-requests', true)],
    [4, () => this.publish('breaks-start', false)],
    [3, () => this.publish('breaks-start', true)],
    [4, () => this.undoLastEdit()],
    [5, () => this.deploy()],
    [4, () => this.restartSome()],
    [4, () => this.scaleOut()],
    [4, () => this.scaleIn()],
    [4, () => this.sicken()],
    [4, () => this.startIncident()],
    [3, () => this.stopApp()],
    [3, () => ({ kind: 'change-leader' })],
  ];

  constructor(
    private readonly plan: Plan,
    private readonly situation: Situation,
  ) {
    this.random = new Random(plan.seed);
    this.nextMoveAt = this.drawMs(2, 60);
    if (takesTurns(plan.setup)) this.moves.push([8, () => this.publish('breaks-start', false)]);
    if (plan.hasProbeFaults) this.moves.push([7, () => this.failProbe()]);
  }

  /** Returns at most one action, so that each is chosen with the effects of the previous one in view. */
  decide(now: number): Action | undefined {
    this.now = now;
    const action = this.choose();
    if (!action) return undefined;
    this.lastActionAt = now;
    this.hasStartedManually = action.kind === 'restart' && action.isAdvised === true;
    if (takesTurns(this.plan.setup) && !this.isQuiet) this.planSequel(action);
    return action;
  }

  private choose(): Action | undefined {
    const action = this.followUp();
    if (action || this.situation.isStopped) return action;
    return this.removeCulprit() ?? this.restartForValues() ?? this.startManually() ?? this.move();
  }

  /** Spontaneous moves are too far apart to meet the same turns often, and too close for all restarts to complete. */
  private planSequel(action: Action): void {
    const breaksStart = action.kind === 'publish' && action.effect === 'breaks-start';
    const failsProbe = action.kind === 'sicken' && action.failedProbe !== undefined;
    if (breaksStart || failsProbe)
      for (let count = this.random.below(3); count > 0; count--) this.later(10, 70, () => this.editAgain());
    if (action.kind === 'publish' && this.random.happens(0.2)) this.later(5, 60, () => this.disturbTurns());
    this.isQuiet = this.random.happens(0.3);
  }

  private editAgain(): Action | undefined {
    const effect = this.random.pick<Effect>(['harmless', 'harmless', 'breaks-start', 'fails-requests'])!;
    return this.publish(effect, this.random.happens(0.25));
  }

  private disturbTurns(): Action | undefined {
    return this.random.pick<Move>([
      () => this.scaleIn(),
      () => this.scaleIn(),
      () => this.restartSome(),
      () => this.deploy(),
    ])!();
  }

  /** Follows the advice for a stop whose holder is gone or sick, once the values are good. It does so once until its next action. */
  private startManually(): Action | undefined {
    const { publishedCulprit, instances } = this.situation;
    const needsManualStart = this.situation.needsManualStart(this.now);
    if (!needsManualStart || publishedCulprit || this.hasStartedManually || !this.canStopInstances) {
      this.manualStartAt = undefined;
      return undefined;
    }
    this.manualStartAt ??= this.now + this.drawMs(10, maxManualStartDelayMs / 1_000);
    const instance = this.random.pick(instances.filter((name) => this.situation.isReady(name, this.now)));
    if (this.now < this.manualStartAt || !instance) return undefined;
    return { kind: 'restart', instances: [instance], isAdvised: true };
  }

  private followUp(): Action | undefined {
    const due = this.followUps.find(({ at }) => at <= this.now);
    this.followUps = this.followUps.filter((other) => other !== due);
    return due?.move();
  }

  private move(): Action | undefined {
    if (this.now < this.nextMoveAt) return undefined;
    this.isQuiet &&= this.situation.hasTurns && this.now < this.lastActionAt + maxQuietMs;
    if (this.isQuiet) return undefined;
    // Most people wait for the end of a failure. Without this, few changes would arrive in an app that is well.
    if (this.situation.hasTrouble(this.now) && this.random.happens(0.5)) {
      this.nextMoveAt = this.now + this.drawMs(45, 120);
      return undefined;
    }
    let draw = this.random.below(this.moves.reduce((sum, [weight]) => sum + weight, 0));
    const action = this.moves.find(([weight]) => (draw -= weight) < 0)![1]();
    if (action) this.nextMoveAt = this.now + this.drawGapMs();
    return action;
  }

  private drawGapMs(): number {
    return this.random.pick([this.drawMs(2, 15), this.drawMs(15, 75), this.drawMs(75, 150), this.drawMs(100, 240)])!;
  }

  /** Acts some time after an alarm. Without an alarm, it takes longer until users complain. */
  private removeCulprit(): Action | undefined {
    const { publishedCulprit: culprit, hasAlarm, freeKeys } = this.situation;
    if (!culprit) {
      this.remedy = undefined;
      return undefined;
    }
    this.remedy ??= { givesUpAt: this.now + this.drawMs(90, 260), reactionMs: this.drawMs(0, 60) };
    if (hasAlarm) this.remedy.alarmedAt ??= this.now;
    const { givesUpAt, alarmedAt = Infinity, reactionMs } = this.remedy;
    const isLocked = !freeKeys.includes(culprit.key);
    if (this.now < (isLocked ? givesUpAt + maxLockMs : Math.min(givesUpAt, alarmedAt + reactionMs))) return undefined;

    this.remedy = undefined;
    if (takesTurns(this.plan.setup) && !isLocked && this.random.happens(0.55)) return this.attemptFix(culprit);
    if (this.random.happens(0.2)) this.later(10, 90, () => this.stopApp());
    if (hasAlarm && this.random.happens(0.6)) return { kind: 'restore' };
    if (this.random.happens(0.5)) return { kind: 'undo', index: this.situation.indexOf(culprit.edit)! };
    const isStaged = this.plan.setup === 'live-sdk' && this.random.happens(0.2);
    return { ...this.newEdit(culprit.key, 'harmless', isStaged), removes: [culprit.edit] };
  }

  /** Edits the culprit's config. The attempt may miss the culprit, and the product cannot tell that from a fix. */
  private attemptFix({ key, edit }: Publish): Action {
    const isStaged = !this.situation.hasRollout && this.random.happens(0.4);
    const attempt = this.newEdit(key, 'harmless', isStaged);
    return isStaged && this.random.happens(0.6) ? { ...attempt, removes: [edit] } : attempt;
  }

  /** An app that reads at startup needs a restart to drop a withdrawn value, and to try each stage of a rollout. */
  private restartForValues(): Action | undefined {
    const { staleInstances, hasRollout, instances, isOperating } = this.situation;
    if (this.plan.setup !== 'startup-sdk' || isOperating) return undefined;
    if (staleInstances.length === 0 && !hasRollout) {
      this.nextRestartAt = undefined;
      return undefined;
    }
    this.nextRestartAt ??= this.now + (staleInstances.length > 0 ? this.drawMs(2, 30) : this.drawMs(20, 180));
    if (this.now < this.nextRestartAt) return undefined;
    this.nextRestartAt = undefined;
    return { kind: 'restart', instances: staleInstances.length > 0 ? staleInstances : instances };
  }

  private publish(effect: Effect, isStaged: boolean): Action | undefined {
    const { freeKeys, publishedCulprit, hasRollout } = this.situation;
    // A live app never runs its start with a value before that value has done good work.
    if (effect === 'breaks-start' && this.plan.setup === 'live-sdk') return undefined;
    if (effect !== 'harmless' && publishedCulprit && this.random.happens(0.7)) return undefined;
    if (this.situation.isStopped || (isStaged && hasRollout)) return undefined;
    // A rollout of the culprit's config delays the remedy. Only with turns is it a case of its own: it looks like a fix.
    const mayLockCulprit = !isStaged || takesTurns(this.plan.setup);
    const key = this.random.pick(freeKeys.filter((free) => mayLockCulprit || free !== publishedCulprit?.key));
    if (!key) return undefined;
    if (this.plan.setup === 'startup-sdk' && !isStaged && this.random.happens(0.75))
      this.later(2, 90, () => this.restartSome());
    return this.newEdit(key, effect, isStaged);
  }

  private newEdit(key: ConfigKey, effect: Effect, isStaged: boolean): Publish {
    this.editCount += 1;
    const edit = `e${this.editCount}`;
    return { kind: 'publish', key, edit, effect, ...(isStaged && { stages: this.drawStages(effect) }) };
  }

  /** The default stages take half an hour, which only a change that should halt can afford. */
  private drawStages(effect: Effect): readonly Stage[] {
    const isExpectedToHalt =
      effect !== 'harmless' && countsRequests(this.plan.setup) && !this.situation.hasIncident(this.now);
    if (isExpectedToHalt && this.random.happens(0.4)) return defaultStages;
    if (this.plan.requiresStages) return requiredStages;
    return isExpectedToHalt && this.random.happens(0.3) ? stagesOf(600, 100) : this.random.pick(shortStages)!;
  }

  private undoLastEdit(): Action | undefined {
    const index = this.situation.undoableIndex;
    return index === undefined ? undefined : { kind: 'undo', index };
  }

  private deploy(): Action | undefined {
    return this.canStopInstances ? { kind: 'deploy' } : undefined;
  }

  private restartSome(): Action | undefined {
    if (!this.canStopInstances) return undefined;
    const instances = this.random.shuffle(this.situation.instances);
    return { kind: 'restart', instances: this.random.happens(0.3) ? instances.slice(0, 1) : instances };
  }

  private scaleOut(): Action | undefined {
    const room = Math.min(2, maxInstances - this.situation.instances.length);
    if (room < 1 || this.situation.isOperating) return undefined;
    return { kind: 'scale-out', count: this.random.between(1, room) };
  }

  private scaleIn(): Action | undefined {
    // Like a Deployment, it removes the unready instances first.
    const rankOf = (instance: string): number => Number(this.situation.isReady(instance, this.now));
    const instances = this.random.shuffle(this.situation.instances).sort((a, b) => rankOf(a) - rankOf(b));
    if (instances.length < 2 || !this.canStopInstances) return undefined;
    return { kind: 'scale-in', instances: instances.slice(0, this.random.between(1, Math.ceil(instances.length / 2))) };
  }

  private sicken(): Action | undefined {
    const instance = this.random.pick(this.situation.instances);
    if (!instance || this.situation.listSickInstances(this.now).length > 0) return undefined;
    return { kind: 'sicken', instance, durationMs: this.drawMs(5, 150) };
  }

  private failProbe(): Action | undefined {
    const sick = this.situation.listSickInstances(this.now);
    const instance = this.random.pick(this.situation.instances.filter((name) => !sick.includes(name)));
    if (!instance) return undefined;
    const durationMs = this.random.happens(0.2) ? this.drawMs(240, 600) : this.drawMs(15, 150);
    return { kind: 'sicken', instance, durationMs, failedProbe: this.random.happens(0.6) ? 'readiness' : 'health' };
  }

  private startIncident(): Action | undefined {
    if (this.situation.hasIncident(this.now)) return undefined;
    // A long incident fills most of the ten minutes that make an app's baseline.
    const isLong = this.random.happens(0.25);
    const seconds = isLong ? this.random.between(480, 600) : this.random.between(5, 240);
    // Someone takes the incident for a wrong value, and tries a change in stages.
    const effect = this.random.happens(0.6) ? 'fails-requests' : 'harmless';
    if (isLong) this.later(400, seconds, () => this.publish(effect, true));
    else if (this.random.happens(0.4)) this.later(20, 90, () => this.publish(effect, true));
    return { kind: 'incident', durationMs: seconds * 1_000 };
  }

  private stopApp(): Action | undefined {
    if (!this.canStopInstances || this.situation.publishedCulprit) return undefined;
    this.later(10, 240, () => ({ kind: 'start-app' }));
    return { kind: 'stop-app' };
  }

  private get canStopInstances(): boolean {
    return !this.situation.isStopped && !this.situation.isOperating;
  }

  private later(minSeconds: number, maxSeconds: number, move: Move): void {
    this.followUps.push({ at: this.now + this.drawMs(minSeconds, maxSeconds), move });
  }

  private drawMs(minSeconds: number, maxSeconds: number): number {
    return 1_000 * this.random.between(minSeconds, maxSeconds);
  }
}
