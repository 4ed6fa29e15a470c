// kubectl label: sets and removes labels.

import { isValidLabelValue } from '#kubernetes/apimachinery/names.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { deepEqual, type Json } from '#lib/json.ts';
import type { KubectlVerb } from '../../call.ts';
import { CommandError } from '../../errors.ts';
import { type MetadataMapChanges, type MetadataMapCommand, updateMetadataMap } from './change.ts';

function parseLabels(pairs: readonly string[]): MetadataMapChanges {
  const set: Record<string, string> = {};
  const remove: string[] = [];
  for (const pair of pairs) {
    if (!pair.includes('=')) {
      remove.push(pair.slice(0, -1));
      continue;
    }
    const [key = '', value = '', ...more] = pair.split('=');
    if (more.length > 0) throw new CommandError(`invalid label spec: ${pair}`);
    const errors = isValidLabelValue(value);
    if (errors.length > 0) throw new CommandError(`invalid label value: ${goQuote(pair)}: ${errors.join(';')}`);
    set[key] = value;
  }
  if (remove.some((key) => Object.hasOwn(set, key)))
    throw new CommandError('can not both modify and remove a label in the same command');
  return { set, remove };
}

/** Like real kubectl, infers that a label was removed if the serialized object got shorter. */
function outcome(before: Json, after: Json, overwrite: boolean): string {
  if (deepEqual(before, after)) return 'not labeled';
  return !overwrite && JSON.stringify(after).length < JSON.stringify(before).length ? 'unlabeled' : 'labeled';
}

const labels: MetadataMapCommand = {
  exampleFile: 'pod',
  word: 'label',
  field: 'labels',
  parse: parseLabels,
  overwritten: (current, { set }) =>
    Object.keys(set)
      .filter((key) => Object.hasOwn(current, key) && current[key] !== set[key])
      .map((key) => new CommandError(`'${key}' already has a value (${current[key]}), and --overwrite is false`)),
  outcome,
  reportsMissing: true,
};

export const label: KubectlVerb = {
  command: 'label',
  asksFirst: 'namespace',
  run: (call) => updateMetadataMap(call, labels),
};
