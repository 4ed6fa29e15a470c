// Orders a merged list: elements named in the patch follow the patch's order, and the others keep their live positions.
import { deepEqual, isObject, type Json } from '#lib/json.ts';

/** Whether two elements are the same: by merge key, or by value in lists of scalars. */
export const sameElement = (a: Json, b: Json, mergeKey: string | undefined): boolean =>
  mergeKey && isObject(a) && isObject(b) ? deepEqual(a[mergeKey], b[mergeKey]) : deepEqual(a, b);

export const indexOfElement = (list: readonly Json[], element: Json, mergeKey: string | undefined): number =>
  list.findIndex((other) => sameElement(other, element, mergeKey));

/** Sorts elements by their position in `order`. Delete directives go last. */
export function sortByOrder(elements: readonly Json[], order: readonly Json[], mergeKey: string | undefined): Json[] {
  const deletes = elements.filter((element) => isObject(element) && element.$patch === 'delete');
  const rest = elements
    .filter((element) => !deletes.includes(element))
    .map((element) => ({ element, at: indexOfElement(order, element, mergeKey) }));
  return [...rest.sort((a, b) => a.at - b.at).map(({ element }) => element), ...deletes];
}

/** Interleaves two ordered lists, preserving the relative order of the live list where possible. */
function interleave(left: Json[], right: Json[], live: readonly Json[], mergeKey: string | undefined): Json[] {
  const merged: Json[] = [];
  let i = 0;
  let j = 0;
  while (i < left.length && j < right.length) {
    const l = indexOfElement(live, left[i], mergeKey);
    const r = indexOfElement(live, right[j], mergeKey);
    merged.push(l >= 0 && r >= 0 && l < r ? left[i++] : right[j++]);
  }
  return [...merged, ...left.slice(i), ...right.slice(j)];
}

/** Orders a merged list by the patch's order, and the remaining elements by the live list. */
export function orderMerged(
  merged: readonly Json[],
  desired: readonly Json[],
  live: readonly Json[],
  mergeKey: string | undefined,
): Json[] {
  const isWanted = (element: Json): boolean => indexOfElement(desired, element, mergeKey) >= 0;
  const fromPatch = sortByOrder(merged.filter(isWanted), desired, mergeKey);
  const others = sortByOrder(
    merged.filter((element) => !isWanted(element)),
    live,
    mergeKey,
  );
  return interleave(others, fromPatch, live, mergeKey);
}
