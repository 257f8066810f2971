/** Loaded before a test, this appends the log of each of its state machines to a file in `CAPTURED_LOGS`. */
import 'reflect-metadata';
import { randomUUID } from 'node:crypto';
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { decodeEnvelope } from '../../../apps/server/src/storage/consensus/envelope';
import { StateMachine } from '../../../apps/server/src/storage/consensus/state-machine';
import type { Step } from './replay-log';

const files = new WeakMap<StateMachine, string>();
const { apply } = StateMachine.prototype;

StateMachine.prototype.apply = function (this: StateMachine, entry) {
  const { clusterVersion } = this.state;
  const applied = apply.call(this, entry);
  if (entry.data === null) return applied;
  const step: Step = { index: entry.index, at: entry.at, clusterVersion, envelope: decodeEnvelope(entry.data) };
  if (!files.has(this)) files.set(this, join(process.env.CAPTURED_LOGS!, `${randomUUID()}.jsonl`));
  appendFileSync(files.get(this)!, `${JSON.stringify(step)}\n`);
  return applied;
};
