import type { ConfigEntity } from '../../../apps/server/src/content/configs/tables/config.entity';

/** A naive reference implementation of search. Different Unicode normalizations of a letter match each other. */
export function matchesSearch({ key, content }: Pick<ConfigEntity, 'key' | 'content'>, text: string): boolean {
  return [text, text.normalize('NFC'), text.normalize('NFD')].some((spelling) => {
    const pattern = new RegExp(spelling.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'), 'i');
    return pattern.test(key) || pattern.test(content);
  });
}
