/** These packages export their files only for `import`. Jest compiles them to CommonJS like any other ES module. */
const importOnly = /^@?kubernetes-models(\/|$)/;

module.exports = (request, options) =>
  options.defaultResolver(
    request,
    importOnly.test(request) ? { ...options, conditions: ['import', 'default'] } : options,
  );
