import { Module } from '@nestjs/common';
import { AccessReviewController } from './access-review.controller';
import { AccessReviewService } from './access-review.service';
import { Leftovers } from './leftovers';

/** Reports who has access to each project, and which access outlives a user. */
@Module({
  controllers: [AccessReviewController],
  providers: [AccessReviewService, Leftovers],
  exports: [Leftovers],
})
export class AccessReviewModule {}
