const { createTransformer } = require('@swc/jest');

/** A file's output does not depend on the Jest project, so all projects share one cache. */
exports.createTransformer = (options) => {
  const transformer = createTransformer(options);
  return {
    ...transformer,
    getCacheKey: (source, file, context) => transformer.getCacheKey(source, file, { ...context, configString: '' }),
  };
};
