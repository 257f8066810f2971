import { IntersectionType, PickType } from '@nestjs/swagger';
import { PutSecretDto } from '../../../content/secrets/secrets.dto';
import { CreateRequestDto } from './change-request-input.dto';

export class CreateRotationDto extends IntersectionType(
  PickType(PutSecretDto, ['value', 'expectedVersion', 'keepPrevious']),
  PickType(CreateRequestDto, ['note', 'stages', 'checks', 'ignore', 'requireWork', 'publishOnApproval']),
) {}
