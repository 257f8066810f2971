const { relative } = require('node:path');

const maxListed = 10;

/** Prints the slowest suites at the end of a run. */
module.exports = class SlowestReporter {
  onRunComplete(_contexts, { testResults }) {
    if (testResults.length <= maxListed) return;
    const lines = testResults
      .toSorted((a, b) => b.perfStats.runtime - a.perfStats.runtime)
      .slice(0, maxListed)
      .map(
        ({ perfStats, testFilePath }) =>
          `${(perfStats.runtime / 1000).toFixed(0).padStart(6)} s  ${relative(process.cwd(), testFilePath)}\n`,
      );
    process.stderr.write(`\nSlowest suites:\n${lines.join('')}`);
  }
};
