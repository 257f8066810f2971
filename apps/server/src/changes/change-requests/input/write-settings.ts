// Protection and safeguards are written the same way. Only a system administrator can weaken them, and may opt out.
import { ApiPropertyOptional } from '@nestjs/swagger';
import { IsBoolean, IsOptional } from 'class-validator';
import type { RequestContext } from '../../../common/http/request-context';
import { Rejected, rejectionWithAdvice } from '../../../common/problems/rejected';
import type { CommandDefinition, CommandResult } from '../../../storage/consensus/command';
import type { ConsensusService } from '../../../storage/consensus/consensus.service';
import { precheckAccess } from './precheck-access';

export class WriteSettingsDto {
  @ApiPropertyOptional({
    example: true,
    description:
      'Reject the request if it would weaken any setting. Set it when you send the same settings to several projects.',
  })
  @IsOptional()
  @IsBoolean({ message: 'must be true or false' })
  readonly tightenOnly?: boolean;

  @ApiPropertyOptional({ example: false, description: 'Check the request without changing anything.' })
  @IsOptional()
  @IsBoolean({ message: 'must be true or false' })
  readonly dryRun?: boolean;
}

interface SettingsWrite<Payload extends object, Result extends CommandResult> {
  readonly command: CommandDefinition<Payload, Result>;
  readonly payload: Payload;
  /** Whether the payload is less strict than the current settings in any respect. */
  readonly isWeakening: boolean;
}

export async function writeSettings<Payload extends object, Result extends CommandResult>(
  consensus: ConsensusService,
  { command, payload, isWeakening }: SettingsWrite<Payload, Result>,
  { tightenOnly, dryRun }: WriteSettingsDto,
  context: RequestContext,
): Promise<Result> {
  precheckAccess(consensus, command, payload, context);
  if (tightenOnly && isWeakening && !consensus.findRepeated(context))
    throw rejectionWithAdvice(
      'would-weaken',
      'At least one of the current settings is stricter than requested, so all were kept.',
      'To weaken them, change this project on its own.',
    );
  if (!dryRun) return (await consensus.execute(command, payload, context)).result;
  const outcome = consensus.dryRun(command, payload, context);
  if (outcome.status === 'rejected') throw new Rejected(outcome.code, outcome.detail);
  return outcome.result;
}
