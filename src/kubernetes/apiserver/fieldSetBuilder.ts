// Builds field sets in serialization order. Objects of one kind mostly have the same fields, so equal sets are sorted
// and frozen once, and then shared.
import { byCodePoint } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';

/** A set of fields, such as `{"f:spec": {"f:replicas": {}}}`. The key `.` denotes the containing element itself. */
export interface FieldSet {
  [element: string]: FieldSet;
}

interface Element {
  name: string;
  /** The values of a list item's keys. */
  values: readonly Json[] | undefined;
}

const elementOf = (name: string): Element => ({
  name,
  values: name.startsWith('k:') ? Object.values(JSON.parse(name.slice(2)) as object) : undefined,
});

/** List items are sorted by their key values, with numbers compared numerically. */
function byElement(a: Element, b: Element): number {
  const others = b.values;
  if (!a.values || !others) return byCodePoint(a.name, b.name);
  const differing = a.values.map((value, i) =>
    typeof value === 'number' && typeof others[i] === 'number'
      ? value - others[i]
      : byCodePoint(String(value), String(others[i])),
  );
  return differing.find((difference) => difference !== 0) ?? 0;
}

const builtSets = new WeakSet<FieldSet>();

/** Sorts the top-level elements in the order in which the API server serializes them. */
export function sortFieldSet(set: FieldSet): FieldSet {
  if (builtSets.has(set)) return set;
  const names = Object.keys(set);
  if (names.length < 2) return set;
  const sorted: FieldSet = {};
  for (const { name } of names.map(elementOf).sort(byElement)) sorted[name] = set[name] as FieldSet;
  return sorted;
}

export const emptyFieldSet: FieldSet = Object.freeze({});

/** Elements contain user input, such as label keys, so all builders are discarded when there are this many. */
const maxBuilders = 20_000;

/** An immutable sequence of elements. Adding the same elements in the same order leads to the same builder. */
export class FieldSetBuilder {
  private static root = new FieldSetBuilder();
  private static count = 0;
  private next: Map<string, Map<FieldSet, FieldSetBuilder>> | undefined;
  private set: FieldSet | undefined;

  private constructor(private readonly last?: { previous: FieldSetBuilder; name: string; part: FieldSet }) {}

  static empty(): FieldSetBuilder {
    if (FieldSetBuilder.count > maxBuilders) {
      FieldSetBuilder.root = new FieldSetBuilder();
      FieldSetBuilder.count = 0;
    }
    return FieldSetBuilder.root;
  }

  /** `part` must be `emptyFieldSet` or the result of a builder. */
  with(name: string, part: FieldSet): FieldSetBuilder {
    const known = this.next?.get(name)?.get(part);
    if (known) return known;
    const builder = new FieldSetBuilder({ previous: this, name, part });
    FieldSetBuilder.count += 1;
    this.next ??= new Map();
    this.next.set(name, (this.next.get(name) ?? new Map()).set(part, builder));
    return builder;
  }

  /** Returns the frozen set, or undefined if it has no elements. */
  build(): FieldSet | undefined {
    if (this.set || !this.last) return this.set;
    const elements: [string, FieldSet][] = [];
    for (let step: typeof this.last | undefined = this.last; step; step = step.previous.last)
      elements.push([step.name, step.part]);
    this.set = Object.freeze(sortFieldSet(Object.fromEntries(elements.reverse())));
    builtSets.add(this.set);
    return this.set;
  }
}
