// Writes a plain password, which undos, expiries, rollbacks and promotions then move around.
import { toDocument, withCells } from './content';
import { aConfig, anIntent, choose, describeItems, type Operation, someOptions } from './generators';
import { patchItem } from './request-model';
import { openRequest } from './request-operations';

export const writePassword: Operation = {
  weight: 12,
  async run(scenario) {
    const config = aConfig(scenario);
    const { content } = config;
    if (!content) return;
    const hasPassword = '/token' in content;
    const cells = {
      '/token': hasPassword && scenario.random.happens(0.6) ? undefined : `plain-${scenario.steps.length}`,
    };
    const options = { addsPassword: !hasPassword };
    const { intent, fields } = anIntent(scenario);
    const patch = patchItem(config, cells);
    const description = describeItems([patch]);
    const items = [scenario.toItem(patch)];

    switch (choose(scenario, ['set', 'changeset', 'request'] as const)) {
      case 'set': {
        const after = withCells(content, cells)!;
        const input = { content: toDocument(after, scenario.referTo), expectedVersion: config.version, ...fields };
        const commit = () => scenario.model.commit([{ config, after, isForced: true }], intent);
        return scenario.perform(
          `set ${description}`,
          [intent.by, 'PUT', scenario.pathOf(config), input],
          commit,
          options,
        );
      }
      case 'changeset': {
        const input = { title: 'Change', items, ...fields };
        const commit = () => scenario.model.commit([patch], intent);
        return scenario.perform(
          `changeset ${description}`,
          [intent.by, 'POST', '/v1/changesets', input],
          commit,
          options,
        );
      }
      case 'request':
        return openRequest(
          scenario,
          intent.by,
          description,
          () => [patch],
          { items },
          { ...someOptions(scenario), ...options },
        );
    }
  },
};
