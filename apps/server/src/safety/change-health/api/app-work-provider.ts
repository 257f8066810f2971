import { Injectable, type OnModuleInit } from '@nestjs/common';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { DomainEvents } from '../../../storage/consensus/domain-events';
import { AppWorks } from '../../turns/api/app-works';
import { windowRecorded } from '../log/health.events';
import { LoggedWindows } from '../log/logged-windows';
import { toAppWork } from '../rule/app-work.rules';

/** Reports to the restart turns how each app's work goes. It reads only the log, because any node can give a turn. */
@Injectable()
export class AppWorkProvider implements OnModuleInit {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly events: DomainEvents,
    private readonly windows: LoggedWindows,
    private readonly works: AppWorks,
  ) {}

  onModuleInit(): void {
    this.works.provide(({ projectId, app }) => {
      // Without change health, a healthy start is the only proof that there can be.
      if (!this.windows.isEnabled) return { provenIndex: Infinity };
      const watched = this.windows.openIn(projectId)?.apps.find((other) => other.app === app);
      return { ...toAppWork(watched), term: this.consensus.status().term };
    });
    this.events.on(windowRecorded, ({ payload }) => this.works.notifyChange(payload.projectId));
  }
}
