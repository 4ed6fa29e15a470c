// Builds the patterns that recognize a mistake in the output of the user's own command.
import type { ClusterState } from '#cluster/index.ts';
import { isObject } from '#lib/json.ts';
import { escapeRegExp } from '#lib/strings.ts';
import { normalizeLines } from '../../labs/checks/file.ts';
import { type Difference, type FieldDifference, isExtra, keyOf } from '../compare/difference.ts';
import { readDocument } from '../compare/index.ts';
import { parseObjectId } from '../compare/objects.ts';
import { subtract, valueAt } from '../compare/values.ts';
import { baseNameOf } from '../files.ts';
import type { Evidence } from '../types.ts';
import { labelOf } from './places.ts';
import { listOwnLines } from './states.ts';

const asWord = (text: string): string => `(?<![\\w./-])${escapeRegExp(text)}(?![\\w.-])`;

/** Returns patterns for a field as YAML, JSON and `kubectl describe` print it. */
function listFieldPatterns(state: ClusterState, difference: FieldDifference): string[] {
  const { path, mine, reference } = difference;
  if (mine === undefined) {
    const entry = typeof path.at(-2) === 'number' && !/ontainers$/.test(String(path.at(-3)));
    const label = entry ? labelOf(valueAt(readDocument(state, difference), path.slice(0, -1))) : undefined;
    return label === undefined ? [] : [asWord(label)];
  }
  const value = Array.isArray(mine) ? (subtract<unknown>(mine, [reference].flat())[0] ?? mine[0]) : mine;
  const text = isObject(value) ? labelOf(value) : String(value).trim();
  const key = escapeRegExp(keyOf(difference)).replace(/(?<=[a-z])(?=[A-Z])/g, ' ?');
  if (!text) return [`^\\W*${key}"?:`];
  return [`${key}.*${asWord(text)}`, ...(/^(\d+|true|false|.{1,2})$/.test(text) ? [] : [asWord(text)])];
}

function listPatterns(state: ClusterState, difference: Difference): string[] {
  if (difference.type === 'field') return listFieldPatterns(state, difference);
  if (difference.type === 'lines')
    return listOwnLines(difference).map((text) => `^(\\d+[:-])?\\s*${escapeRegExp(text.trim())}\\s*$`);
  if (difference.type === 'file' && difference.mine && difference.reference)
    return subtract(normalizeLines(difference.mine.text), normalizeLines(difference.reference.text))
      .slice(0, 1)
      .map((text) => `^\\s*${escapeRegExp(text).replace(/ /g, '\\s+')}\\s*$`);
  if (!isExtra(difference)) return [];
  const name = baseNameOf(difference.subject);
  const namespace = difference.host ? undefined : parseObjectId(difference.subject).namespace;
  return [`${asWord(namespace ?? '')}.*${asWord(name)}`, `(?<![\\w.-])${escapeRegExp(name)}(?![\\w.-])`];
}

/** Undefined if no line of any output shows the mistake, as for a missing object. */
export function findEvidence(state: ClusterState, difference: Difference): Evidence | undefined {
  const patterns = listPatterns(state, difference);
  return patterns.length > 0 ? { name: baseNameOf(difference.subject), patterns } : undefined;
}
