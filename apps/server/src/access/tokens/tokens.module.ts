import { Module } from '@nestjs/common';
import { AuthModule } from '../auth/auth.module';
import { TokenUsageRecorder } from './token-usage-recorder';
import { TokensController } from './tokens.controller';
import { TokensService } from './tokens.service';

@Module({
  imports: [AuthModule],
  controllers: [TokensController],
  providers: [TokenUsageRecorder, TokensService],
})
export class TokensModule {}
