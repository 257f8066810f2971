// Runs in the browser before the console, and offers what the crawl cannot see from outside.
/* global window, document, location, requestAnimationFrame */
{
  // Debounces and transitions. Longer timers poll, or dismiss a notification.
  const maxAwaitedTimerMs = 500;
  const timers = new Set();
  const { setTimeout: setTimer, clearTimeout: clearTimer } = window;
  window.setTimeout = (callback, delayMs = 0, ...args) => {
    const id = setTimer(() => {
      timers.delete(id);
      callback(...args);
    }, delayMs);
    if (delayMs <= maxAwaitedTimerMs) timers.add(id);
    return id;
  };
  window.clearTimeout = (id) => {
    timers.delete(id);
    clearTimer(id);
  };

  const labelOf = (element) => element.getAttribute('aria-label') ?? element.textContent.trim();
  const isUsable = (element) => element.checkVisibility() && !element.matches(':disabled, [aria-disabled=true]');
  const staysOnScreen = (element) => !element.href || (element.pathname === location.pathname && element.search !== '');

  function findControls() {
    const scope = document.querySelector('[role=menu]') ?? document.querySelector('main');
    return [...scope.querySelectorAll('button, summary, a[href]')].filter(isUsable).filter(staysOnScreen);
  }

  /** Walks up React's tree, as far as the dialog that this one is stacked on. */
  function sitesOf(dialog) {
    const sites = new Set();
    const key = Object.keys(dialog).find((name) => name.startsWith('__reactFiber$'));
    for (let fiber = dialog[key].return; fiber && fiber.stateNode?.role !== 'dialog'; fiber = fiber.return)
      if (fiber.memoizedProps?.['data-site']) sites.add(fiber.memoizedProps['data-site']);
    return [...sites];
  }

  window.crawl = {
    async isIdle() {
      await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
      return timers.size === 0;
    },
    controlLabels: () => [...new Set(findControls().map(labelOf))],
    /** Returns the center of the control, unless it is gone. */
    press(label) {
      const control = findControls().find((element) => labelOf(element) === label);
      if (!control) return undefined;
      control.focus();
      const { x, y, width, height } = control.getBoundingClientRect();
      control.click();
      return { x: x + width / 2, y: y + height / 2 };
    },
    sitesOfOpenDialogs: () => [...document.querySelectorAll('[role=dialog]')].map(sitesOf),
  };
}
