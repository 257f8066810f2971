const { default: HappyDom } = require('@happy-dom/jest-environment');

/** A single-tab browser for component tests: `@jest-environment ./apps/console/test/browser.cjs`. */
module.exports = class Browser extends HappyDom {
  constructor(config, context) {
    super(config, context);
    // Happy DOM has no `document.fonts`, which Mantine's autosizing textarea listens to.
    this.global.document.fonts = new this.global.EventTarget();
    this.global.BroadcastChannel = class {
      postMessage() {}
    };
  }
};
