import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join, resolve } from 'node:path';
import { NodeProcess } from '../support/node/node-process';
import { createBenchDirectory } from './bench-directory';
import { growthCases } from './growth/cases';
import { removeFiles, startUp } from './growth/cg-cases';
import { Client } from './growth/client';
import { Company } from './growth/company';
import { type GrowthCase, type Result, nameOf } from './growth/growth-case';
import { password } from './http-target';
import { printTable } from './load-run';

/**
 * Times every list, export and bulk command in two companies, one ten times the size of the other, each on its own node.
 * The sizes alternate, and the fastest run of each counts. The times of `cg` exclude its start-up. It exits with 1 if a
 * case fails or grows too much, or if its result has not grown with the company.
 *
 * npm run bench -- growth [NAME...]    A name selects the cases that contain it, such as `cg share` or `listConfigs`.
 */
const names = process.argv.slice(2);
const scales = [1, 10] as const;
const maxGrowth = { linear: 12, constant: 3 } as const;
/** Less than ten, because results also have parts of a fixed size. */
const minResultGrowth = 5;
/** The start-up of `cg` varies by about this share, so a shorter time cannot be told from it, and is rounded up. */
const startUpVariation = 0.2;
/** Further rounds run while a case is fast, or over its limit, which one slow moment of the machine can cause. */
const rounds = { min: 2, max: 9, budgetMs: 1_000 } as const;

interface Measurement extends Result {
  readonly ms: number;
}

type Pair<Value> = readonly [small: Value, large: Value];

async function measureOnce({ prepare }: GrowthCase, company: Company): Promise<Measurement> {
  const work = await prepare(company);
  const startedAt = performance.now();
  const result = await work();
  return { ...result, ms: performance.now() - startedAt };
}

const limitOf = ({ isConstant }: GrowthCase): number => (isConstant ? maxGrowth.constant : maxGrowth.linear);

async function measure(
  growthCase: GrowthCase,
  companies: Pair<Company>,
  overheadMs: number,
): Promise<Pair<Measurement>> {
  const measureFastest = async (company: Company, previous?: Measurement): Promise<Measurement> => {
    const { ms, ...result } = await measureOnce(growthCase, company);
    const netMs = Math.max(ms - overheadMs, overheadMs * startUpVariation);
    return { ...result, ms: Math.min(netMs, previous?.ms ?? Infinity) };
  };
  const startedAt = performance.now();
  let [small, large] = [await measureFastest(companies[0]), await measureFastest(companies[1])];
  for (let round = 1; round < rounds.max; round++) {
    const isOverLimit = large.ms > small.ms * limitOf(growthCase);
    if (round >= rounds.min && !isOverLimit && performance.now() - startedAt > rounds.budgetMs) break;
    small = await measureFastest(companies[0], small);
    large = await measureFastest(companies[1], large);
  }
  return [small, large];
}

function findProblem(growthCase: GrowthCase, [small, large]: Pair<Measurement>): string | undefined {
  if (large.ms > small.ms * limitOf(growthCase)) return `grows more than ${limitOf(growthCase)} times`;
  const hasGrown = small.amount > 0 && large.amount >= small.amount * minResultGrowth;
  return hasGrown || growthCase.isConstant ? undefined : `its result went from ${small.amount} to ${large.amount}`;
}

async function measureStartUpMs(company: Company): Promise<number> {
  let fastestMs = Infinity;
  for (let round = 0; round < rounds.max; round++)
    fastestMs = Math.min(fastestMs, (await measureOnce(startUp, company)).ms);
  return fastestMs;
}

async function measureAll(cases: readonly GrowthCase[], companies: Pair<Company>): Promise<void> {
  const startUpMs = await measureStartUpMs(companies[0]);
  const rows: string[][] = [];
  const problems: string[] = [];
  for (const growthCase of cases) {
    const name = nameOf(growthCase);
    try {
      const [small, large] = await measure(growthCase, companies, name.startsWith('cg ') ? startUpMs : 0);
      const figures = [small.ms, large.ms, large.ms / small.ms, large.amount / small.amount];
      rows.push([name, ...figures.map((figure) => figure.toFixed(1)), `${small.requestCount} / ${large.requestCount}`]);
      console.error(`${name}: ${(large.ms / small.ms).toFixed(1)}`);
      const problem = findProblem(growthCase, [small, large]);
      if (problem) problems.push(`${name}: ${problem}`);
    } catch (error) {
      problems.push(`${name}: ${(error as Error).message}`);
      console.error(problems.at(-1));
    }
  }
  printTable(['case', 'small, ms', 'large, ms', 'growth', 'growth of result', 'requests'], rows);
  console.log(`\nThe start-up of cg, ${startUpMs.toFixed(0)} ms, is subtracted.`);
  console.log(problems.length === 0 ? `All ${cases.length} cases are within their limits.` : problems.join('\n'));
  if (problems.length > 0) process.exitCode = 1;
}

async function buildCompany(cleanUp: AsyncDisposableStack, scale: number, receiverUrl: string): Promise<Company> {
  const node = await NodeProcess.on(join(createBenchDirectory(), 'node'), {
    ADMIN_PASSWORD: password,
    ACCESS_TOKEN_TTL: '24h',
    WEBHOOK_ALLOWED_HOSTS: '127.0.0.1',
    // Hashing the passwords of the users would otherwise take minutes.
    NODE_OPTIONS: `--require ${resolve('test/support/runner/low-bcrypt-cost.cjs')}`,
  });
  cleanUp.defer(async () => void (await node.stop()));
  await node.start();
  const company = new Company(await Client.logIn(node.url), scale, receiverUrl);
  cleanUp.defer(() => company.close());
  console.error(`Building the company of size ${scale}`);
  await company.build();
  return company;
}

async function main(): Promise<void> {
  const unknown = names.find((name) => !growthCases.some((growthCase) => nameOf(growthCase).includes(name)));
  if (unknown !== undefined)
    throw new Error(`No case contains "${unknown}". The cases are: ${growthCases.map(nameOf).join(', ')}`);
  const cases = growthCases.filter(
    (growthCase) => names.length === 0 || names.some((name) => nameOf(growthCase).includes(name)),
  );
  const cleanUp = new AsyncDisposableStack();
  try {
    cleanUp.defer(removeFiles);
    const receiver = cleanUp.use(createServer((_request, response) => response.end()).listen(0, '127.0.0.1'));
    await once(receiver, 'listening');
    const receiverUrl = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}`;
    const small = await buildCompany(cleanUp, scales[0], receiverUrl);
    const large = await buildCompany(cleanUp, scales[1], receiverUrl);
    await measureAll(cases, [small, large]);
  } finally {
    await cleanUp.disposeAsync();
  }
}

void main();
