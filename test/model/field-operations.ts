// Promotion by field: the node lists the differences, and the client writes some of them to the target.
import { toPromotionItem } from '@config-guardian/values';
import type { ComparedConfigDto } from '../../apps/server/src/views/comparison/comparison.dto';
import { expectEqual } from './checks';
import { changedPaths, pathOf, pick } from './content';
import { aConfig, anIntent, choose, type Operation, someOptions } from './generators';
import type { Config } from './model';
import { patchItem } from './request-model';
import { openRequest } from './request-operations';

function isOverride({ base, baseVersion, content, source }: Config, path: string): boolean {
  const promoted = base && !source ? base.versions[baseVersion]!.content : content;
  return !promoted || changedPaths(promoted, content!).includes(path);
}

const expectedFields = (source: Config, target: Config) =>
  changedPaths(source.content!, target.content!)
    .filter((path) => path !== 'schema')
    .map((pointer) => ({
      pointer,
      isOlder:
        source.base !== undefined &&
        !source.source &&
        source.baseVersion < target.baseVersion &&
        !isOverride(source, pointer),
      isLeftOverride: isOverride(target, pointer),
      isRightOverride: isOverride(source, pointer),
      isTemporary: source.owned.some(({ originals }) =>
        Object.keys(originals).some((cell) => cell === '' || pathOf(cell) === pointer),
      ),
    }));

const byPointer = (fields: readonly { pointer: string }[]) =>
  fields.toSorted((one, other) => one.pointer.localeCompare(other.pointer));

export const promoteFields: Operation = {
  weight: 30,
  async run(scenario) {
    const { model, random } = scenario;
    const source = aConfig(scenario);
    const { key } = source;
    const targets = model.configs.filter(
      (other) => other !== source && other.key === key && other.base && other.content,
    );
    if (!source.content || targets.length === 0) return;
    const target = choose(scenario, targets);
    const projectId = scenario.idOf(target.project);
    const path = `/v1/compare?left=${projectId}&right=${scenario.idOf(source.project)}&key=${key}&fields=true`;
    const { left, fields = [] } = (await scenario.call<{ items: ComparedConfigDto[] }>('ann', 'GET', path)).items[0]!;
    const actual = fields.map(({ pointer, isOlder, isLeftOverride, isRightOverride, obstacle }) => ({
      pointer,
      isOlder,
      isLeftOverride,
      isRightOverride,
      isTemporary: obstacle === 'temporary',
    }));
    const direction = `from ${source.name} to ${target.name}`;
    expectEqual(`The fields ${direction}`, byPointer(actual), byPointer(expectedFields(source, target)));
    // The model's patches change a list only entry by entry.
    const chosen = fields.filter(({ pointer, obstacle }) => !obstacle && pointer !== '/tags' && random.happens(0.7));
    if (chosen.length === 0) return;
    const cells = chosen.map(({ pointer }) => pointer);
    const plan = () => [patchItem(target, pick(source.content, cells))];
    const items = [toPromotionItem({ projectId, key, expectedVersion: left!.version }, chosen)];
    const description = `promote ${cells.join()} ${direction}`;
    const { intent, fields: options } = anIntent(scenario);
    // The node gets an ordinary patch, so it cannot know that the source already stores the password.
    const addsPassword = cells.includes('/token') && !('/token' in target.content!);
    if (random.happens(0.4))
      return openRequest(scenario, intent.by, description, plan, { items }, { ...someOptions(scenario), addsPassword });
    const input = { title: 'Change', items, ...options };
    const commit = () => model.commit(plan(), intent);
    await scenario.perform(description, [intent.by, 'POST', '/v1/changesets', input], commit, { addsPassword });
  },
};
