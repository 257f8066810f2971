const { default: HappyDom } = require('@happy-dom/jest-environment');

/**
 * A single-tab browser environment for component tests. Select it with `@jest-environment
 * ./apps/console/test/browser.cjs`.
 */
module.exports = class Browser extends HappyDom {
  constructor(config, context) {
    super(config, context);
    this.global.BroadcastChannel = class {
      postMessage() {}
    };
  }
};
