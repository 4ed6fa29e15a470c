// Seeded choices for the mutation test.
import { createHash } from 'node:crypto';

export class Choices {
  private count = 0;

  constructor(private readonly seed: number) {}

  /** Returns an integer from 0 to `limit - 1`. */
  below(limit: number): number {
    return (
      createHash('sha1')
        .update(`${this.seed} ${this.count++}`)
        .digest()
        .readUInt32BE() % limit
    );
  }

  oneIn(count: number): boolean {
    return this.below(count) === 0;
  }

  shuffle<Item>(items: readonly Item[]): Item[] {
    const ranked = items.map((item) => ({ item, rank: this.below(2 ** 30) }));
    return ranked.sort((a, b) => a.rank - b.rank).map(({ item }) => item);
  }
}
