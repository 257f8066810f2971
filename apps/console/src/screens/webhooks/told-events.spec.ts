import { eventName, events, whenTold } from './told-events';

describe('webhook event labels', () => {
  it('describe the subscribed events', () => {
    expect(whenTold(['config.changed'])).toBe('when a config changes');
    expect(whenTold(['config.changed', 'request.rejected', 'project.api-key-regenerated'])).toBe(
      'when a config changes, a change request is rejected, or the API key is rotated',
    );
    expect(whenTold(Object.keys(events))).toBe('on every event');
  });

  it('fall back to the type of an unknown event', () => {
    expect(eventName('config.sung')).toBe('config.sung');
  });
});
