import { describeUnless } from '../support/runner/skip-reasons';
import { SpringBootService, springVersions } from './clients/spring-boot-service';
import { ServedProject } from './tools/served-project';
import { withoutJava } from './tools/spring-config-server';

const shopWith = (poolSize: number): object => ({ shop: { greeting: 'Hello', 'pool-size': poolSize } });

describeUnless(withoutJava, 'the client of Spring Cloud Config', () => {
  const owner = new ServedProject();
  beforeAll(() => owner.start());
  afterAll(() => owner.close());

  it("reads a linked config with the consumer's API key, and refreshes it after the owner's change", async () => {
    await owner.set({ application: shopWith(10), orders: { shop: { greeting: 'Not shared' } } });
    const service = await SpringBootService.start({
      version: springVersions[0],
      parent: owner.directory,
      properties: {
        'spring.cloud.config.enabled': true,
        'spring.cloud.config.fail-fast': true,
        'spring.config.import': `configserver:${owner.url}/spring`,
        'spring.cloud.config.password': await owner.addConsumer(['application']),
      },
    });
    expect(await service.shop()).toMatchObject({ greeting: 'Hello', poolSize: 10 });

    await owner.set({ application: shopWith(20) });
    expect(await service.refresh()).toContain('shop.pool-size');
    expect(await service.shop()).toMatchObject({ greeting: 'Hello', poolSize: 20 });
  });
});
