// Adapts a repair to the values that the user has chosen, where the task only requires that two places agree.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { deepEqual, isObject, type Json } from '#lib/json.ts';
import { type Difference, type FieldDifference, isSameSubject, keyOf } from '../compare/difference.ts';
import { subtract } from '../compare/values.ts';
import { type GradedState, isRequired } from '../inputs.ts';
import type { Comparison } from './comparison.ts';

/** Replaces the solution's value of `own` in each field with the same key. A field that the user has omitted is removed. */
function replaceValue(value: Json, key: string, own: FieldDifference): Json {
  if (Array.isArray(value)) return value.map((entry) => replaceValue(entry, key, own));
  if (key === keyOf(own) && value === own.reference) return own.mine === '' ? undefined : own.mine;
  if (!isObject(value)) return value;

  const entries = Object.entries(value).map(([name, inner]) => [name, replaceValue(inner, name, own)]);
  return Object.fromEntries(entries.filter(([, inner]) => inner !== undefined));
}

/** The object keeps its kind, name and namespace, even if `own` is a field with one of these keys. */
const adaptObject = ({ apiVersion, kind, metadata, ...fields }: KubeObject, own: FieldDifference): KubeObject => ({
  apiVersion,
  kind,
  metadata: { ...metadata, labels: replaceValue(metadata.labels, 'labels', own) },
  ...replaceValue(fields, '', own),
});

/** Returns the same edit if it does not write the solution's value of `own`, or if it would no longer change anything. */
function adaptEdit(edit: Difference, own: FieldDifference): Difference {
  if (edit.type !== 'field' && edit.type !== 'object') return edit;

  const reference =
    edit.type === 'object'
      ? edit.reference && adaptObject(edit.reference, own)
      : replaceValue(edit.reference, keyOf(edit), own);
  const isUseless = deepEqual(reference, edit.reference) || deepEqual(reference, edit.mine);
  return isUseless ? edit : { ...edit, reference, adaptedFrom: edit.adaptedFrom ?? edit };
}

/**
 * If a repair gives one value to a field of the user's and to another place, the user's value may do for both, as for
 * the port name of a Service and of its EndpointSlice. Returns alternative repairs, of which the first keeps the most.
 */
export function proposeOwnValues(
  view: GradedState,
  { isPending }: Comparison,
  edits: readonly Difference[],
): Difference[][] {
  const keepValue = (repair: Difference[], own: FieldDifference): Difference[] => {
    const others = subtract(repair, [own]);
    // Two fields that the user has set in one object, such as a request and its limit, are separate choices.
    const adapted = others.map((edit) => (isPending(edit) || !isSameSubject(edit, own) ? adaptEdit(edit, own) : edit));
    return repair.includes(own) && subtract(adapted, others).length > 0 ? adapted : repair;
  };

  const whole = [...edits];
  const chosen = edits
    .filter((each) => each.type === 'field')
    .filter((each) => !isPending(each) && each.reference !== undefined && !isRequired(view, each.reference))
    .filter((each) => keepValue(whole, each) !== whole);
  const singles = chosen.map((own) => keepValue(whole, own));
  return chosen.length > 1 ? [chosen.reduce(keepValue, whole), ...singles] : singles;
}
