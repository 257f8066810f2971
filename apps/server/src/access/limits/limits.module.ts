import { Global, Module } from '@nestjs/common';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { createPseudonymizer } from '../../common/settings/shared-secrets';
import { RedisConnections } from '../../storage/redis/redis-connections';
import { AddressLimit } from './address-limit';
import { FailureLimits } from './failure-limit';
import { RequestLimits } from './request-limits';

@Global()
@Module({
  providers: [
    AddressLimit,
    {
      provide: RequestLimits,
      useFactory: (redis: RedisConnections) => new RequestLimits(redis),
      inject: [RedisConnections],
    },
    {
      provide: FailureLimits,
      useFactory: (redis: RedisConnections, settings: Settings) =>
        new FailureLimits(redis, createPseudonymizer(settings)),
      inject: [RedisConnections, SETTINGS],
    },
  ],
  exports: [AddressLimit, RequestLimits, FailureLimits],
})
export class LimitsModule {}
