import { type Candidates, mergePairings, pairUp, onlyCandidate } from './pairs';

/** `shop:a,b` is a project with two environments, `shop/a` one environment, and `shop` a project without any. */
function candidates(text: string): Candidates {
  const [label = '', environments] = text.split(':');
  if (!environments) return onlyCandidate({ id: label, label, environment: label.split('/')[1] ?? null });
  const ends = environments.split(',').flatMap((name) => candidates(`${label}/${name}`).ends);
  return { ends, hasEnvironments: true };
}

it.each([
  ['kafka:live,test,dev', 'shop:live,test', ['kafka/live shop/live', 'kafka/test shop/test'], [], true],
  ['kafka:live', 'shop:live,test', ['kafka/live shop/live'], ['shop/test'], true],
  ['kafka/live', 'shop:live,test', ['kafka/live shop/live'], [], true],
  ['kafka:live,test', 'shop/test', ['kafka/test shop/test'], [], true],
  ['kafka/live', 'shop:prod,test', [], ['shop/prod', 'shop/test'], true],
  ['kafka', 'shop:live', [], ['shop/live'], true],
  ['kafka:live', 'shop', [], ['shop'], true],
  ['kafka/live', 'shop/prod', ['kafka/live shop/prod'], [], false],
  ['kafka', 'shop', ['kafka shop'], [], false],
])('pairs the owner %s with the consumer %s', (owner, consumer, pairs, unpaired, isProposed) => {
  const pairing = pairUp(candidates(owner), candidates(consumer));
  expect({
    pairs: pairing.pairs.map((pair) => `${pair.owner.label} ${pair.consumer.label}`),
    unpaired: pairing.unpaired.map(({ label }) => label),
    isProposed: pairing.isProposed,
  }).toEqual({ pairs, unpaired, isProposed });
});

it('pairs a consumer once if it is named twice', () => {
  const pairings = ['shop:prod', 'shop/prod', 'shop/prod'].map((name) =>
    pairUp(candidates('kafka/live'), candidates(name)),
  );
  expect(mergePairings(pairings)).toMatchObject({ pairs: [{ consumer: { label: 'shop/prod' } }], unpaired: [] });
});
