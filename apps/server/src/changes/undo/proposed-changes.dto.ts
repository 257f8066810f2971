import { ApiProperty } from '@nestjs/swagger';
import { ChangesetItemRequestDto, DryRunItemDto } from '../changesets/changesets.dto';

/** The response of endpoints that propose changes without applying them. */
export class ProposedChangesDto {
  @ApiProperty({
    type: [ChangesetItemRequestDto],
    maxItems: 200,
    description:
      'The proposed changes. Send all or some of them as `items` to `POST /v1/changesets` or `POST /v1/requests`.',
  })
  readonly items: readonly ChangesetItemRequestDto[];

  @ApiProperty({
    type: [DryRunItemDto],
    maxItems: 200,
    description: 'The diff or errors of each item, in the same order as `items`.',
  })
  readonly preview: readonly DryRunItemDto[];

  @ApiProperty({
    example: false,
    description: 'Whether there are more changes than fit in one changeset. Apply these, then repeat the request.',
  })
  readonly hasMore: boolean;
}
