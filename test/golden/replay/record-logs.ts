/** Records the logs of the release that is checked out. `test/released/README.md` has the steps. */
import { release } from '../../../apps/server/src/common/release';
import { bytesOf, goldenLines, isEntry } from '../golden-log';
import { limitLogs } from './limit-logs';
import { readCapturedLogs, writeRecordedLogs } from './log-files';
import { describeSite, findSites } from './mutations';
import { generateLogs } from './random-logs';
import { LoggingMachine, record, type Step } from './replay-log';
import { StepSelector } from './select-steps';

/** The mutation tests use seeds from one million. */
const seedCount = 300;

function handWrittenLog(): readonly Step[] {
  const machine = new LoggingMachine();
  for (const entry of goldenLines().filter(isEntry)) machine.apply({ ...entry, data: bytesOf(entry) });
  return machine.steps;
}

/** Random IDs do not compress. It only matters which of them are equal. */
function shortenIds(log: readonly Step[]): readonly Step[] {
  const shortIds = new Map<string, string>();
  const shorten = (id: string): string => shortIds.get(id) ?? shortIds.set(id, `c${shortIds.size}`).get(id)!;
  return log.map(({ envelope, ...step }) => {
    const [id, fingerprint] = [shorten(envelope.id), shorten(envelope.fingerprint)];
    return { ...step, envelope: { ...envelope, id, fingerprint, requestId: 'request', trace: null } };
  });
}

async function main(folder: string): Promise<void> {
  const captured = readCapturedLogs(folder).toSorted((one, other) => one.length - other.length);
  const examples = [handWrittenLog(), ...captured];
  const selector = new StepSelector(findSites());
  const selected = examples.map((log) => selector.select(log));
  const usefulExamples = examples.filter((_log, position) => selected[position]!.length > 0);
  for await (const log of generateLogs(1, seedCount, usefulExamples)) selected.push(selector.select(log));

  // Later logs make many of the earlier ones redundant.
  selector.reset();
  const limits = limitLogs();
  for (const log of limits) selector.select(log);
  const needed = selected.toReversed().map((log) => selector.select(log));
  const logs = [...limits, ...needed].filter((log) => log.length > 0).map((log) => record(shortenIds(log)));
  writeRecordedLogs(release, logs);
  for (const site of selector.unevaluatedSites) console.log(`Not covered: ${describeSite(site)}`);
  console.log(`Recorded ${logs.length} logs with ${logs.flat().length} steps.`);
}

const folder = process.env.CAPTURED_LOGS;
if (folder === undefined)
  throw new Error('Set CAPTURED_LOGS to the folder in which the tests have captured their logs.');
void main(folder);
