import type { MemberId } from '@config-guardian/raft';
import type { FormationPlan } from './formation-plan';

/**
 * A node's response to a peer that wants to form a cluster.
 * - `empty`: the node has neither a log nor a plan.
 * - `forming`: it has stored a plan, which is its promise to take part.
 * - `formed`: it has a log.
 *
 * `takesStartIndex` means that the node supports `FormationPlan.startIndex`. Release 0.1 does not.
 */
export type FormationStatus =
  | { readonly state: 'empty'; readonly takesStartIndex?: true }
  | { readonly state: 'forming'; readonly plan: FormationPlan; readonly takesStartIndex?: true }
  | { readonly state: 'formed'; readonly clusterId: string; readonly members: readonly MemberId[] };

export const formationMethods = {
  status: 'formation/status',
  prepare: 'formation/prepare',
  commit: 'formation/commit',
} as const;

export const encodeJson = (value: unknown): Uint8Array => Buffer.from(JSON.stringify(value), 'utf8');

export const decodeJson = (body: Uint8Array): unknown =>
  JSON.parse(Buffer.from(body.buffer, body.byteOffset, body.byteLength).toString('utf8'));
