// Binary search in a sorted array.

/** Returns the number of leading items that satisfy `isBefore`. No such item may follow one that does not. */
export function findPartitionPoint<Item>(items: readonly Item[], isBefore: (item: Item) => boolean): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isBefore(items[middle] as Item)) low = middle + 1;
    else high = middle;
  }
  return low;
}
