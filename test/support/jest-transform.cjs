const { createTransformer } = require('@swc/jest');

/**
 * The coverage plugin compares a misspelled field, so loading a module again would discard its counts, and tests that
 * use the first copy would not count.
 */
const keepCounts = (output) => ({
  ...output,
  code: output.code.replace('coverage[path].$hash', 'coverage[path].hash'),
});

/** A file's output does not depend on the Jest project, so all projects share one cache. */
exports.createTransformer = (options) => {
  const transformer = createTransformer(options);
  return {
    ...transformer,
    process: (...input) => keepCounts(transformer.process(...input)),
    getCacheKey: (source, file, transformOptions) =>
      transformer.getCacheKey(source, file, {
        ...transformOptions,
        configString: transformOptions.instrument ? String(keepCounts) : '',
      }),
  };
};
