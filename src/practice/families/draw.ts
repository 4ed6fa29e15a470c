// Seeded random choices for the specification of a task.
import { seededInt } from '#lib/sim/index.ts';

/** A sequence of choices that depends only on the key. Make the choices in a fixed order. */
export class TaskDraw {
  private count = 0;
  private readonly usedNames = new Set<string>();

  constructor(private readonly key: string) {}

  /** A separate sequence, whose choices do not shift the later ones of this sequence. */
  fork(name: string): TaskDraw {
    return new TaskDraw(`${this.key}/${name}`);
  }

  /** Includes both bounds. */
  int(least: number, most: number): number {
    return least + seededInt(most - least + 1, this.key, String(this.count++));
  }

  /** True with the given probability. */
  chance(probability = 0.5): boolean {
    return this.int(0, 999) < probability * 1000;
  }

  /** Repeat an item to make it more likely. */
  pick<const Item>(items: readonly Item[]): Item {
    const item = items[this.int(0, Math.max(0, items.length - 1))];
    if (item === undefined) throw new Error(`${this.key}: there is nothing to pick from`);
    return item;
  }

  shuffle<const Item>(items: readonly Item[]): Item[] {
    return items
      .map((item) => ({ item, rank: this.int(0, 2 ** 30) }))
      .sort((a, b) => a.rank - b.rank)
      .map(({ item }) => item);
  }

  /** Picks up to `count` different items, and keeps their order. */
  sample<const Item>(items: readonly Item[], count: number): Item[] {
    const chosen = this.shuffle(items.map((_, i) => i)).slice(0, count);
    return items.filter((_, i) => chosen.includes(i));
  }

  /** Picks a name that this task has not used yet, from any pool. */
  name(pool: readonly string[]): string {
    const name = this.pick(pool.filter((candidate) => !this.usedNames.has(candidate)));
    this.usedNames.add(name);
    return name;
  }
}
