import { IntersectionType, PickType, ApiPropertyOptional } from '@nestjs/swagger';
import { IsOptional, IsBoolean } from 'class-validator';
import { PutSecretDto } from '../../../content/secrets/secrets.dto';
import { CreateRequestDto } from './change-request-input.dto';

export class CreateRotationDto extends IntersectionType(
  PickType(PutSecretDto, ['value']),
  PickType(CreateRequestDto, ['note', 'stages', 'checks', 'ignore', 'requireWork', 'publishOnApproval']),
) {
  @ApiPropertyOptional({ default: true, description: 'Keep the replaced value for seven days, to allow an undo.' })
  @IsOptional()
  @IsBoolean({ message: 'must be true or false' })
  readonly keepPrevious?: boolean;
}
