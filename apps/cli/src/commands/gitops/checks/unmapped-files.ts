import { existsSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { formatOfFileName } from '@config-guardian/values';
import { confirm } from '../../../terminal/prompt';
import type { Output } from '../../shared/output';
import {
  type FileMapping,
  addMapping,
  defaultKeyOf,
  formatMappings,
  isAllowedPath,
  mappingsFileName,
  readMappings,
} from '../directory/file-mappings';
import { keepLineEndings } from '../git/line-endings';
import { describeBadTarget, listDirectory } from '../directory/local-configs';
import { configFileRule, findSkippedFiles } from './skipped-files';
import { type Finding, createRisk } from '../../shared/risky-changes';

/** Matches dotfiles other than `.env.*`, Markdown, and the usual files of a repository. */
const nonConfigFiles = /^(?:\.(?!env\.)|readme|license|codeowners|makefile)|\.md$/i;

const maxListed = 10;

/**
 * Finds files that cg skips although they may be meant as configs, and proposes entries in `.files.yaml` for them.
 * In a terminal, and if `mayPrompt` is set, it asks whether to add each entry. The remaining files are a risk.
 */
export async function findUnmappedFiles(
  out: Output,
  directory: string,
  { mayPrompt }: { readonly mayPrompt: boolean },
): Promise<readonly Finding[]> {
  const mappings = readMappings(directory);
  const usedKeys = new Set(mappings.configFiles(listDirectory(directory)).map(({ key }) => key));
  let skippedNames = findSkippedFiles(directory, { ignoresErrors: true }).filter(
    (name) => !mappings.has(name) && !nonConfigFiles.test(basename(name)),
  );
  const proposals = skippedNames.slice(0, maxListed).flatMap((name) => {
    const file = proposeMapping(directory, name, usedKeys);
    if (file) usedKeys.add(file.key);
    return file ?? [];
  });
  const mappingsPath = join(directory, mappingsFileName);
  // Some CI systems provide a terminal, where a prompt would block the job.
  const isInteractive = process.stdin.isTTY && process.stdout.isTTY && out.format === undefined && !process.env['CI'];
  if (mayPrompt && isInteractive && skippedNames.length <= maxListed)
    for (const file of proposals) {
      const path = join(directory, file.name);
      if (!(await confirm(`Map ${path} to the config ${file.key} as ${file.format}, in ${mappingsPath}?`))) continue;
      addMapping(directory, file);
      // Turn off git's line-ending conversion, unless the file has CRLF: git may have added that at checkout.
      if (file.format === 'text' && !readFileSync(path).includes('\r\n')) keepLineEndings(directory, file.name);
      skippedNames = skippedNames.filter((name) => name !== file.name);
    }
  if (skippedNames.length === 0) return [];
  const paths = skippedNames.slice(0, maxListed).map((name) => join(directory, name));
  const moreSuffix = skippedNames.length > maxListed ? ` and ${skippedNames.length - maxListed} more` : '';
  const remaining = proposals.filter(({ name }) => skippedNames.includes(name));
  const entries = remaining.length === 0 ? [] : formatMappings(remaining).trimEnd().split('\n');
  return [
    createRisk(
      'file-skipped',
      `Skipped ${paths.join(', ')}${moreSuffix}. ${configFileRule}`,
      `To skip a file silently, add "FILE: ignore" to ${mappingsPath}.`,
      ...(entries.length > 0 ? ['To read them as configs, add these lines there:', ...entries] : []),
    ),
  ];
}

/** Returns undefined for a file of unknown format, and for what looks like a copy of another config's file. */
function proposeMapping(directory: string, name: string, usedKeys: ReadonlySet<string>): FileMapping | undefined {
  const format = formatOfFileName(name);
  const key = defaultKeyOf(name)
    .replace(/[^\w.-]+/g, '-')
    .replace(/^[^A-Za-z0-9]+/, '');
  const isConfigSavedAsTxt = format === 'text' && /\.(?:jsonc?|ya?ml|env)\.txt$/i.test(name);
  if (format === undefined || key === '' || usedKeys.has(key) || isConfigSavedAsTxt || !isAllowedPath(name))
    return undefined;
  const path = join(directory, name);
  if (!existsSync(path) || describeBadTarget(directory, path) !== undefined) return undefined;
  return { name, key, format, isTemplate: false, isMapped: true };
}
