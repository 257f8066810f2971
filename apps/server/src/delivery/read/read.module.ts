import { Module } from '@nestjs/common';
import { AuthModule } from '../../access/auth/auth.module';
import { ProjectsModule } from '../../access/projects/projects.module';
import { SecretValuesModule } from '../../content/secret-values/secret-values.module';
import { DomainEvents } from '../../storage/consensus/domain-events';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { ApiKeyLog } from './api-key-log';
import { ApiKeyUsage } from './api-key-usage';
import { ApiKeyUsageRecorder } from './api-key-usage-recorder';
import { FastReads } from './fast/fast-reads';
import { FastWatches } from './fast/fast-watches';
import { NodeReadSource } from './fast/node-read-source';
import { fastReadSettings } from './fast/plain-requests';
import { SampledReads } from './fast/sampled-reads';
import { ResponseCache } from './response-cache';
import { ProjectRevisions } from './project-revisions';
import { ReadAdmission } from './read-admission';
import { ReadEndpoint } from './read-endpoint';
import { ReadLimit } from './read-limit';
import { ReadController } from './read.controller';
import { ReadService } from './read.service';
import { ServedConfigs } from './served-configs';
import { SpringController } from './spring/spring.controller';
import { ReadFeed } from './workers/read-feed';
import { ReadWorkers } from './workers/read-workers';
import { ChangeRing } from './watch/change-ring';
import { MemberWatchController } from './watch/member-watch.controller';
import { MemberWatches } from './watch/member-watches';
import { LongPolls } from './watch/long-polls';
import { WatchEndpoint } from './watch/watch-endpoint';
import { WatchController } from './watch/watch.controller';
import { WatchStreams } from './watch/watch-streams';
import { Watchers } from './watch/watchers';

@Module({
  imports: [AuthModule, ProjectsModule, SecretValuesModule],
  controllers: [ReadController, SpringController, WatchController, MemberWatchController],
  providers: [
    ApiKeyLog,
    ApiKeyUsage,
    ApiKeyUsageRecorder,
    ReadAdmission,
    ReadLimit,
    ReadEndpoint,
    ReadService,
    ServedConfigs,
    ResponseCache,
    ProjectRevisions,
    NodeReadSource,
    SampledReads,
    {
      provide: FastReads,
      useFactory: (
        source: NodeReadSource,
        cache: ResponseCache,
        recorder: SampledReads,
        limit: ReadLimit,
        settings: Settings,
      ) => new FastReads(source, cache, recorder, limit, fastReadSettings(settings)),
      inject: [NodeReadSource, ResponseCache, SampledReads, ReadLimit, SETTINGS],
    },
    FastWatches,
    ReadFeed,
    ReadWorkers,
    MemberWatches,
    WatchEndpoint,
    WatchStreams,
    Watchers,
    LongPolls,
    {
      provide: ChangeRing,
      useFactory: (events: DomainEvents, servedConfigs: ServedConfigs) =>
        ChangeRing.from(events, undefined, (config) => servedConfigs.tryResolve(config)?.content ?? null),
      inject: [DomainEvents, ServedConfigs],
    },
  ],
  exports: [ApiKeyUsage, ProjectRevisions, ReadAdmission, ReadWorkers, Watchers, WatchStreams],
})
export class ReadModule {}
