import { Module } from '@nestjs/common';
import { SecretValuesModule } from '../secret-values/secret-values.module';
import { CopyKeeper } from './copy-keeper';
import { SharesController } from './shares.controller';
import { SharesService } from './shares.service';

@Module({
  imports: [SecretValuesModule],
  controllers: [SharesController],
  providers: [SharesService, CopyKeeper],
  exports: [CopyKeeper],
})
export class SharesModule {}
