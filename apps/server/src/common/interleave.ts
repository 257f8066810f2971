/** Takes one item from each list in turn, so that any prefix of the result is a fair share. */
export const interleave = <Item>(lists: Iterable<readonly Item[]>): readonly Item[] =>
  [...lists]
    .flatMap((list) => list.map((item, turn) => ({ item, turn })))
    .sort((a, b) => a.turn - b.turn)
    .map(({ item }) => item);
