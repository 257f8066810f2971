import { sharedWorld } from '../../../support/runner/shared-node';
import { WatchFixture } from '../../../support/delivery/watch-fixture';

it("advances an idle stream's position with a heartbeat", async () => {
  const fixture = await WatchFixture.forWorld(await sharedWorld());
  try {
    const stream = await fixture.watch();
    await stream.until('the greeting', () => stream.comments.length >= 1);
    await fixture.world.aProject();
    const { appliedIndex } = fixture;
    await stream.until('a heartbeat', () => Number(stream.lastEventId) >= appliedIndex);
    expect([stream.comments.length > 1, stream.events]).toEqual([true, []]);
  } finally {
    fixture.close();
  }
});
