import { type Command, Option } from 'commander';
import { ApiError } from '../../api/api-error';
import type { Project } from '../../api/find-project';
import { warnAboutMissingApprovers } from '../change-requests/approvers';
import type { ChangeOptions } from '../change-requests/change-options';
import { type ChangeRequestDetails, showItems } from '../change-requests/change-request';
import { describeOpened } from '../change-requests/open-request';
import { type RolloutOptions, withRolloutOptions } from '../rollouts/rollout-options';
import { toRolloutFields, rollOut } from '../rollouts/start-rollout';
import type { Context } from '../shared/command';
import { secretsPath } from '../shared/secrets';
import { reconnectHint } from './describe-secret';
import { withRiskOptions, yesOption } from '../shared/risky-changes';

export interface RotationOptions
  extends RolloutOptions, Pick<ChangeOptions, 'note' | 'request' | 'publishOnApproval' | 'emergency'> {
  /** Whether to keep the previous value for an undo. By default, the server keeps it if it can be decrypted. */
  readonly keep?: boolean;
}

export const emergencyOption = (): Option =>
  new Option('--emergency <reason>', 'Bypass the protection of secrets. The reason is shown to reviewers');

export function withRotationOptions(command: Command): Command {
  const options = [
    new Option('--request', 'Open a change request, which stays open until you publish it'),
    new Option('--publish-on-approval', 'Open a change request, and publish it as soon as it needs no more approvals'),
    new Option('--note <text>', 'Note for the reviewers of the change request'),
    emergencyOption().conflicts(['request', 'publishOnApproval']),
  ];
  withRiskOptions(command).addOption(yesOption());
  for (const option of options) command.addOption(option.helpGroup('Approval:'));
  return withRolloutOptions(command);
}

/** Opens a change request for the new value. With `--stages`, also waits for its approvals and follows its rollout. */
export async function requestRotation(
  context: Context,
  project: Project,
  { name, value }: { readonly name: string; readonly value: string },
  options: RotationOptions,
): Promise<void> {
  const { api, out, targetFlags } = context;
  const { note, publishOnApproval, keep: keepPrevious } = options;
  const rolloutFields = await toRolloutFields(api, project.id, options);
  const path = `${secretsPath(project)}/${encodeURIComponent(name)}/rotations`;
  const body = { value, note, publishOnApproval, keepPrevious, ...rolloutFields };
  const request = await context.risks.send((query) => api.change<ChangeRequestDetails>('POST', path, body, query));
  await warnAboutMissingApprovers(context, request);
  if (options.stages) {
    await rollOut(context, request, options);
    return out.message(reconnectHint);
  }
  showItems(out, request);
  out.message(describeOpened(request, targetFlags));
}

/**
 * Whether a write was rejected for lack of approval, so that `cg` should suggest its flags instead of the server's API
 * routes. It is false with --emergency, because the server's message then explains why the emergency was not allowed.
 */
export const isMissingApproval = (error: unknown, { emergency }: Pick<RotationOptions, 'emergency'>): boolean =>
  error instanceof ApiError && error.code === 'approval-required' && emergency === undefined;
