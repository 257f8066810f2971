const { default: HappyDom } = require('@happy-dom/jest-environment');

/** A single-tab browser for component tests: `@jest-environment ./apps/console/test/browser.cjs`. */
module.exports = class Browser extends HappyDom {
  constructor(config, context) {
    super(config, context);
    this.global.BroadcastChannel = class {
      postMessage() {}
    };
  }
};
