// Jest's global object is a proxy, so each use of a global such as `Math` is a slow call that V8 cannot optimize.
// Constants in the script scope are found before the global object, and cost nothing.
const { runInContext } = require('node:vm');
const { TestEnvironment } = require('jest-environment-node');

/** Tests can mock the methods of these globals, but cannot replace them. Some tests replace `BigInt` and `Date`. */
const constantGlobals = `
  Array ArrayBuffer Boolean Buffer DataView Error JSON Map Math Number Object Promise Reflect RegExp Set String
  Symbol Uint8Array WeakMap WeakSet`
  .trim()
  .split(/\s+/);

module.exports = class extends TestEnvironment {
  async setup() {
    await super.setup();
    runInContext(`const { ${constantGlobals.join()} } = globalThis;`, this.getVmContext());
  }
};
