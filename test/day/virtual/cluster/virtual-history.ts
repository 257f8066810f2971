import type { Scheduler } from '../system/scheduler';
import { answerQuery, buildRevisionsQuery } from './history-queries';
import type { HistoryTables } from './history-tables';

type Entity = Parameters<HistoryTables['repositoryOf']>[0];
type Repository = ReturnType<HistoryTables['repositoryOf']>;

/** Takes the place of the server's `History`. */
export function createHistory(tables: HistoryTables, scheduler: Scheduler) {
  const delegate = (method: keyof Repository) => (entity: Entity, options: never) =>
    tables.repositoryOf(entity)[method](options);
  const transaction = {
    query: async (sql: string, parameters: readonly unknown[] = []) => answerQuery(tables, sql, parameters),
    createQueryBuilder: () => buildRevisionsQuery(tables),
    getRepository: (entity: Entity) => tables.repositoryOf(entity),
    find: delegate('find'),
    findBy: delegate('findBy'),
    findOne: delegate('findOne'),
    findOneBy: delegate('findOneBy'),
    findOneByOrFail: delegate('findOneByOrFail'),
  };
  return {
    async at<Result>(_index: number, _deadline: unknown, query: (manager: object) => Promise<Result>): Promise<Result> {
      try {
        return await query(transaction);
      } catch (error) {
        // The server tolerates a failed query in several places, which would hide a missing answer.
        scheduler.fail(error);
        throw error;
      }
    },
  };
}
