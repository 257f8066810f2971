import { Body, Controller, HttpCode, Post, Req } from '@nestjs/common';
import { ApiOperation, ApiResponse, ApiTags } from '@nestjs/swagger';
import { Problems } from '../../../common/http/problem-docs';
import type { ContextRequest } from '../../../common/http/request-context';
import { reject } from '../../../common/problems/rejected';
import { Public } from '../../../storage/consensus/access.decorators';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { ApiKeys } from '../../../access/projects/api-keys';
import { configs } from '../../../content/configs/tables/configs.table';
import { ReadAdmission } from '../../../delivery/read/read-admission';
import { ReportTexts } from '../../instances/report-texts';
import { toCounters } from '../../instances/counters.dto';
import { ProcessRegistry } from '../../instances/process-registry';
import { toServiceReport } from '../../instances/service-report.dto';
import { maxNodeAgeMs } from '../../rollouts/conductor/rollout-survey';
import type { WindowReport } from '../rule/evidence.rules';
import { LoggedWindows } from '../log/logged-windows';
import { CountingSurvey } from '../observation/counting-survey';
import { ReadSurvey } from '../observation/read-survey';
import { RecentChanges } from '../observation/recent-changes';
import { WatchedProcesses } from '../observation/watched-processes';
import { probeWindowId } from '../observation/window-offers';
import { CounterReportDto } from './counter-report.dto';

/** Accepts the counts of reporters. They stay on this node until the leader asks for them. */
@ApiTags('Read')
@Public()
@Controller('v1/watch/counters')
export class CounterReportsController {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly admission: ReadAdmission,
    private readonly apiKeys: ApiKeys,
    private readonly texts: ReportTexts,
    private readonly registry: ProcessRegistry,
    private readonly windows: LoggedWindows,
    private readonly changes: RecentChanges,
    private readonly processes: WatchedProcesses,
    private readonly counting: CountingSurvey,
    private readonly reads: ReadSurvey,
  ) {}

  @Post()
  @HttpCode(204)
  @ApiOperation({
    operationId: 'reportCounters',
    summary: 'Report counts after a change',
    description:
      'Records how an instance fares after a published change. SDKs call this while a `health` event asks for it. ' +
      'The body can have 32 KiB. It does not count against the rate limit. Send the API key in the X-API-Key header.',
    security: [{ apiKey: [] }],
  })
  @ApiResponse({ status: 204, description: 'Recorded, or the window has closed' })
  @Problems(
    'validation-failed',
    'malformed-json',
    'invalid-api-key',
    'payload-too-large',
    'unsupported-media-type',
    'value-not-representable',
    'request-timeout',
    'rate-limited',
    'internal-error',
    'not-ready',
    'overloaded',
    'timeout',
  )
  async report(@Body() dto: CounterReportDto, @Req() request: ContextRequest): Promise<void> {
    const { projectId, permitted } =
      this.admission.tryAdmitLocally(request) ?? (await this.apiKeys.rejectInvalidKey(request.context.address));
    // The leader may be unable to ask this node, so the client must report to another one.
    if (this.consensus.stateAgeMs > maxNodeAgeMs)
      reject('not-ready', { detail: 'This node has lost contact with the cluster.', retryAfterSeconds: 1 });

    this.counting.record(projectId, dto, dto.counters && toCounters(dto.counters.since, (name) => name));
    if (dto.window === probeWindowId) {
      // Keeping only the keys of existing configs bounds the memory that a report can take.
      const usedKeys = dto.used.filter((key) => this.consensus.state.of(configs).get(projectId, key) !== undefined);
      return this.reads.record(projectId, dto, dto.change, usedKeys);
    }

    // Late reports are normal. Foreign windows get the same response, to reveal nothing.
    const window = this.windows.openIn(projectId);
    if (!window || dto.window < window.watchesFrom || dto.window > window.id) return;
    const isPermitted = (key: string): boolean => permitted?.has(key) ?? true;
    if (!window.keys.some(({ key }) => isPermitted(key)) && !this.changes.keysOf(projectId).some(isPermitted)) return;

    const report = {
      window: dto.window,
      change: dto.change,
      used: dto.used.filter(isPermitted),
      unreadKeys: dto.unreadKeys?.filter(isPermitted),
      startupKeys: dto.startupKeys?.filter(isPermitted),
      counters: this.#maskCounters(dto, projectId),
    };
    this.processes.recordCounters(projectId, dto, report, dto.uptimeMs);
    this.registry.noteService(projectId, dto, toServiceReport(dto.service));
  }

  #maskCounters({ counters }: CounterReportDto, projectId: string): WindowReport['counters'] {
    if (!counters) return undefined;
    const mask = (name: string): string => this.texts.sanitizeOutcomeName(name, projectId);
    return {
      before: toCounters(counters.before, mask),
      recent: toCounters(counters.recent, mask),
      since: toCounters(counters.since, mask),
    };
  }
}
