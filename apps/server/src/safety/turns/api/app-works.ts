import { Injectable } from '@nestjs/common';
import type { AppName } from '../log/stored-turns.rules';
import type { AppWork } from '../rule/gate.rules';

type FindWork = (name: AppName) => AppWork;

/** Lets change health, which depends on this feature, tell the turns how each app's work goes. */
@Injectable()
export class AppWorks {
  #findWork: FindWork = () => ({});
  readonly #listeners: ((projectId: string) => void)[] = [];

  provide(findWork: FindWork): void {
    this.#findWork = findWork;
  }

  of(name: AppName): AppWork {
    return this.#findWork(name);
  }

  onChange(listener: (projectId: string) => void): void {
    this.#listeners.push(listener);
  }

  /** The provider calls this when the work of a project's apps may have changed. */
  notifyChange(projectId: string): void {
    for (const listener of this.#listeners) listener(projectId);
  }
}
