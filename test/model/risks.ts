// The rule for risks, as every write of a sequence meets it: a write with a risk is refused unless it accepts that risk,
// and a recovery is never refused.
import { ok } from 'node:assert';
import { expectEqual } from './checks';
import type { Response } from './node';
import type { Caller, Scenario } from './scenario';

export type HttpRequest = readonly [by: Caller, method: string, path: string, input?: object];

interface Warned {
  readonly code?: string;
  readonly warnings?: readonly { readonly code: string; readonly level: string }[];
}

export const isRefusedRisk = ({ body }: Response<unknown>): boolean => (body as Warned | null)?.code === 'risky-change';

function risksOf({ body }: Response<unknown>): string[] {
  const risks = ((body as Warned | null)?.warnings ?? []).filter(({ level }) => level === 'risk');
  return [...new Set(risks.map(({ code }) => code))].filter((code) => code !== 'not-checked');
}

function isRecovery(scenario: Scenario, [, , path, input = {}]: HttpRequest): boolean {
  const { emergency, reverts, isRollback } = input as Record<string, unknown>;
  if (emergency ?? reverts ?? isRollback) return true;
  const published = [...scenario.requests].find(([, { id }]) => path === `/v1/requests/${id}/publish`)?.[0];
  return /emergency=|\/(rollback|revert)$/.test(path) || published?.options.reverts !== undefined;
}

/**
 * Sends a write without options, and accepts its risks if it is refused. In sequences with `hasRisks`, the caller may
 * give up instead, and the comparison after the step shows that nothing was written. The model predicts only one risk:
 * `addsPassword` says whether the write puts a plain password into a field that had none.
 */
export async function sendWrite<Body>(
  scenario: Scenario,
  request: HttpRequest,
  addsPassword: boolean,
): Promise<Response<Body>> {
  const [by, method, path, input] = request;
  const response = await scenario.send<Body>(by, method, path, input);
  const risks = risksOf(response);
  if (isRecovery(scenario, request)) {
    ok(!isRefusedRisk(response), `A recovery was refused: ${JSON.stringify(response.body)}`);
    return response;
  }
  // These actions publish nothing by hand. Their responses show reviewers the risks that have arisen since.
  const onlyReportsRisks = /^\/v1\/requests\/[^/]+\/(approve|reject|reopen|update|withdraw)$/.test(path);
  if (response.status < 300 && onlyReportsRisks) return response;
  if (response.status < 300) expectEqual(`The list of risks that ${method} ${path} did not refuse`, risks, []);
  if (response.status < 300 || isRefusedRisk(response))
    expectEqual('Whether a password is a risk', risks.includes('plain-password'), addsPassword);
  if (!isRefusedRisk(response)) return response;

  if (scenario.hasRisks) {
    const givesUp = scenario.random.happens(0.4);
    scenario.steps.push(`${by}: ${givesUp ? 'do not accept' : 'accept'} ${risks.join()}`);
    if (givesUp) return response;
  }
  const separator = path.includes('?') ? '&' : '?';
  const accepted = await scenario.send<Body>(by, method, `${path}${separator}accept=${risks.join()}`, input);
  ok(!isRefusedRisk(accepted), `An accepted risk was refused: ${JSON.stringify(accepted.body)}`);
  return accepted;
}
