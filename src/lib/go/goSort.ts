// A port of Go's sort.Sort (pattern-defeating quicksort). It is unstable but deterministic, and users see the resulting
// order of equal items, so the exact comparisons and swaps must match Go's.

export type LessFunction<T> = (a: T, b: T) => boolean;

/** Ranges up to this length use insertion sort, which is stable. */
const maxInsertionLength = 12;
/** From this length on, the pivot is a median of medians, and nearly sorted ranges are fixed in place. */
const minNintherLength = 50;

const bitLength = (n: number): number => 32 - Math.clz32(n);

/** A 64-bit xorshift pseudo-random generator, seeded with the range length. */
function* xorshift(seed: number): Generator<bigint, never> {
  let state = BigInt(seed);
  for (;;) {
    state ^= BigInt.asUintN(64, state << 13n);
    state ^= state >> 7n;
    state ^= BigInt.asUintN(64, state << 17n);
    yield state;
  }
}

/** Sorts index ranges of one array in place. */
class Sorter<T> {
  constructor(
    private readonly items: T[],
    private readonly isLess: LessFunction<T>,
  ) {}

  private less(i: number, j: number): boolean {
    return this.isLess(this.items[i] as T, this.items[j] as T);
  }

  private swap(i: number, j: number): void {
    [this.items[i], this.items[j]] = [this.items[j] as T, this.items[i] as T];
  }

  /** Moves an item toward `from` while it is less than its predecessor. */
  private sink(at: number, from: number): void {
    for (let i = at; i > from && this.less(i, i - 1); i--) this.swap(i, i - 1);
  }

  sort(from: number, to: number, badPivotLimit: number): void {
    let start = from;
    let end = to;
    let left = badPivotLimit;
    let isBalanced = true;
    let wasInOrder = true;
    while (end - start > maxInsertionLength) {
      if (left === 0) {
        this.heap(start, end);
        return;
      }
      if (!isBalanced) {
        this.breakPattern(start, end);
        left--;
      }
      let { pivot, swaps } = this.pivotOf(start, end);
      if (swaps === mostSwaps) {
        for (let i = start, j = end - 1; i < j; i++, j--) this.swap(i, j);
        pivot = end - 1 - (pivot - start);
        swaps = 0;
      }
      if (isBalanced && wasInOrder && swaps === 0 && this.partialInsertionSort(start, end)) return;
      if (start > 0 && !this.less(start - 1, pivot)) {
        start = this.skipEqual(start, end, pivot);
        continue;
      }
      const parted = this.partition(start, end, pivot);
      wasInOrder = parted.wasInOrder;
      const before = parted.at - start;
      const after = end - parted.at;
      isBalanced = Math.min(before, after) >= Math.floor((end - start) / 8);
      // Recurse into the shorter side, and continue the loop with the longer one.
      if (before < after) {
        this.sort(start, parted.at, left);
        start = parted.at + 1;
      } else {
        this.sort(parted.at + 1, end, left);
        end = parted.at;
      }
    }
    for (let i = start + 1; i < end; i++) this.sink(i, start);
  }

  /** Partitions the range: items less than the pivot go before it, all others after it. */
  private partition(start: number, end: number, pivot: number): { at: number; wasInOrder: boolean } {
    this.swap(start, pivot);
    let i = start + 1;
    let j = end - 1;
    for (let swapped = 0; ; swapped++) {
      while (i <= j && this.less(i, start)) i++;
      while (i <= j && !this.less(j, start)) j--;
      if (i > j) {
        this.swap(j, start);
        return { at: j, wasInOrder: swapped === 0 };
      }
      this.swap(i++, j--);
    }
  }

  /**
   * For a range with no item less than the pivot: moves the items equal to it to the front and returns the index of the
   * rest.
   */
  private skipEqual(start: number, end: number, pivot: number): number {
    this.swap(start, pivot);
    let i = start + 1;
    let j = end - 1;
    for (;;) {
      while (i <= j && !this.less(start, i)) i++;
      while (i <= j && this.less(start, j)) j--;
      if (i > j) return i;
      this.swap(i++, j--);
    }
  }

  /** Partial insertion sort: fixes up to five adjacent out-of-order pairs. Returns whether the range is then sorted. */
  private partialInsertionSort(start: number, end: number): boolean {
    let i = start + 1;
    for (let step = 0; step < 5; step++) {
      while (i < end && !this.less(i, i - 1)) i++;
      if (i === end) return true;
      if (end - start < minNintherLength) return false;
      this.swap(i, i - 1);
      if (i - start >= 2) this.sink(i - 1, 0);
      if (end - i >= 2) for (let j = i + 1; j < end && this.less(j, j - 1); j++) this.swap(j, j - 1);
    }
    return false;
  }

  private breakPattern(start: number, end: number): void {
    const length = end - start;
    const numbers = xorshift(length);
    const mask = (1n << BigInt(bitLength(length))) - 1n;
    const middle = start + Math.floor(length / 4) * 2;
    for (let i = -1; i <= 1; i++) {
      const other = Number(numbers.next().value & mask);
      this.swap(middle + i, start + (other >= length ? other - length : other));
    }
  }

  /**
   * Picks the median of three items, or of the medians of three adjacent triples, and counts the out-of-order pairs.
   */
  private pivotOf(start: number, end: number): { pivot: number; swaps: number } {
    const length = end - start;
    const quarter = Math.floor(length / 4);
    let swaps = 0;
    const inOrder = (a: number, b: number): [number, number] => {
      if (!this.less(b, a)) return [a, b];
      swaps++;
      return [b, a];
    };
    const median = (first: number, second: number, third: number): number => {
      const [low, high] = inOrder(first, second);
      const [middle] = inOrder(high, third);
      return inOrder(low, middle)[1];
    };
    const sample = (at: number): number => (length >= minNintherLength ? median(at - 1, at, at + 1) : at);
    const pivot = median(sample(start + quarter), sample(start + quarter * 2), sample(start + quarter * 3));
    return { pivot, swaps };
  }

  private heap(start: number, end: number): void {
    const settle = (root: number, size: number): void => {
      for (let at = root, child = 2 * at + 1; child < size; child = 2 * at + 1) {
        if (child + 1 < size && this.less(start + child, start + child + 1)) child++;
        if (!this.less(start + at, start + child)) return;
        this.swap(start + at, start + child);
        at = child;
      }
    };
    const size = end - start;
    for (let i = Math.floor((size - 1) / 2); i >= 0; i--) settle(i, size);
    for (let i = size - 1; i >= 0; i--) {
      this.swap(start, start + i);
      settle(0, i);
    }
  }
}

/** The maximum swap count of four medians of three, which indicates descending order. */
const mostSwaps = 12;

/** Returns a copy in the order that Go's sort.Sort and sort.Slice produce. */
export function goSort<T>(items: readonly T[], isLess: LessFunction<T>): T[] {
  const sorted = [...items];
  new Sorter(sorted, isLess).sort(0, sorted.length, bitLength(sorted.length));
  return sorted;
}
