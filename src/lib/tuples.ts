// Length checks that narrow an array to a tuple, so that the checked items are known to exist.

interface Tuples<Item> {
  1: [Item];
  2: [Item, Item];
  3: [Item, Item, Item];
  4: [Item, Item, Item, Item];
  5: [Item, Item, Item, Item, Item];
  6: [Item, Item, Item, Item, Item, Item];
}

export type TupleLength = keyof Tuples<unknown>;

/** An array with at least `Length` items. */
export type AtLeast<Item, Length extends TupleLength> = Item[] & Omit<Tuples<Item>[Length], keyof Item[]>;

export const hasLength = <Item, Length extends TupleLength>(
  list: readonly Item[],
  length: Length,
): list is Tuples<Item>[Length] => list.length === length;

export const hasAtLeast = <Item, Length extends TupleLength>(
  list: readonly Item[],
  length: Length,
): list is AtLeast<Item, Length> => list.length >= length;
