import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { install } from '../interop/tools/install';
import { createBenchDirectory } from './bench-directory';
import { printTable } from './load-run';

/**
 * Uses JMH to measure the time and allocations of a read in the Java SDK and in Apollo's client, and of counting a
 * request. Each runs in its own JVM. It needs a JDK and Maven.
 *
 * npm run bench -- java-sdk            ITERATIONS=5, of one second each, after as many for the warm-up
 */
const iterations = process.env['ITERATIONS'] ?? '5';
const subjects: Readonly<Record<string, string>> = {
  readBound: 'guardian, Live.get',
  readApolloNumber: 'Apollo, getLongProperty',
  readApolloString: 'Apollo, getProperty',
  countRequest: 'guardian, count a request',
  countRequestOnAllCores: 'the same, on all cores together',
};

interface Result {
  readonly benchmark: string;
  readonly primaryMetric: { readonly score: number };
  readonly secondaryMetrics: { readonly 'gc.alloc.rate.norm': { readonly score: number } };
}

/** Returns the class path. */
async function compile(folder: string): Promise<string> {
  const sources = resolve('test/bench/java-sdk');
  const download = 'mvn -q -B dependency:copy-dependencies -DoutputDirectory=jars';
  const classPath = `${folder}:${await install('java-sdk-benchmark', download, sources)}/jars/*`;
  const sdk = ['-sourcepath', 'libs/java/src/main/java:libs/java/src/test/java', '-implicit:class'];
  const jmh = ['-processor', 'org.openjdk.jmh.generators.BenchmarkProcessor'];
  execFileSync('javac', ['-cp', classPath, '-d', folder, ...sdk, ...jmh, join(sources, 'SdkBenchmark.java')], {
    stdio: 'inherit',
  });
  return classPath;
}

async function main(): Promise<void> {
  const cwd = createBenchDirectory();
  const classPath = await compile(cwd);
  const timing = ['-f', '1', '-wi', iterations, '-w', '1s', '-i', iterations, '-r', '1s'];
  const output = ['-prof', 'gc', '-foe', 'true', '-rf', 'json', '-rff', 'results.json'];
  execFileSync('java', ['-cp', classPath, 'org.openjdk.jmh.Main', ...timing, ...output], { cwd, encoding: 'utf8' });

  const results = JSON.parse(readFileSync(join(cwd, 'results.json'), 'utf8')) as readonly Result[];
  const resultOf = (method: string): Result => {
    const result = results.find(({ benchmark }) => benchmark.endsWith(`.${method}`));
    if (!result) throw new Error(`JMH has no result for ${method}.`);
    return result;
  };
  const boundReadNs = resultOf('readBound').primaryMetric.score;
  const rows = Object.entries(subjects).map(([method, name]) => {
    const { primaryMetric, secondaryMetrics } = resultOf(method);
    const bytes = secondaryMetrics['gc.alloc.rate.norm'].score;
    return [name, primaryMetric.score.toFixed(1), (primaryMetric.score / boundReadNs).toFixed(1), bytes.toFixed(0)];
  });
  printTable(['1000 values', 'ns', 'times Live.get', 'bytes allocated'], rows);
}

void main();
