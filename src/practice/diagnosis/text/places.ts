// Names the place of a difference: an object and its field, or a file, a unit or a setting on a host.
import { printable } from '#lib/formats/printable.ts';
import { type Difference, type FieldPath, isPart, pathOf } from '../compare/difference.ts';
import { readDocument } from '../compare/index.ts';
import { objectsOf, parseObjectId, provisionedPrefix } from '../compare/objects.ts';
import { valueAt } from '../compare/values.ts';
import { shortenPath } from '../files.ts';
import type { GradedState } from '../inputs.ts';
import { asCode, phrase } from '../phrases.ts';
import type { Phrase } from '../types.ts';
import { hasValue } from '../words.ts';

/** It does if the task does not name it, or if another one has an object with the same name. */
function namespaceMatters({ task, state }: GradedState, id: string): boolean {
  const { kind, name, namespace = '' } = parseObjectId(id);
  const hasTwin = [...objectsOf(state)].some(
    ([other, each]) => other !== id && each.kind === kind && each.metadata.name === name,
  );
  return hasTwin || !hasValue(task.lab.task, namespace);
}

export function nameSubject(view: GradedState, difference: Difference, hasNamespace = false): Phrase {
  const { type, host, subject } = difference;
  if (type === 'bootstrap') return phrase('subject.object', { kind: 'Node', name: host ?? '' });
  if (host !== undefined) {
    const name = shortenPath(view.state, difference);
    return phrase(name === subject ? 'subject.onHost' : 'subject.ownFile', { name: asCode(name, 120), host });
  }
  const { kind, name, namespace } = parseObjectId(subject);
  if (name.startsWith(provisionedPrefix))
    return phrase('subject.volume', { name: name.slice(provisionedPrefix.length) });
  const params = { kind: type === 'release' ? 'Helm release' : kind, name: printable(name) };
  return namespace && (hasNamespace || namespaceMatters(view, subject))
    ? phrase('subject.namespaced', { ...params, namespace })
    : phrase('subject.object', params);
}

/** What identifies an entry of a list for a reader. A name such as `80-80` would read as a range. */
export const labelOf = (entry: unknown): string | undefined =>
  ['mountPath', 'name', 'key', 'path']
    .map((key) => valueAt(entry, [key]))
    .find((label): label is string => typeof label === 'string' && /^\D/.test(label));

const maxFieldLength = 60;

/** Returns a path such as `containers[web].ports`, without the way to the spec, and without the index of an only entry. */
export function formatPath(document: unknown, path: FieldPath): string {
  const parts = path.map((key, i) => {
    if (typeof key === 'string') return `.${key}`;
    const list = valueAt(document, path.slice(0, i));
    const isOneOfSeveral = Array.isArray(list) && key < list.length && (list.length > 1 || path[i - 1] === 'env');
    return isOneOfSeveral ? `[${labelOf(list[key]) ?? key}]` : '';
  });
  let field = parts
    .join('')
    .replace(/^(\.spec\.jobTemplate)?\.spec\.template\.spec(\.|$)|^\.spec(\.|$)|^\.(data\.)?/, '');
  // The end of a long path says the most.
  while (field.length > maxFieldLength && /^\w+\./.test(field)) field = field.replace(/^\w+\./, '');
  return field;
}

export function namePlace(
  view: GradedState,
  difference: Difference,
  path = pathOf(difference),
  hasNamespace = false,
): Phrase {
  const subject = nameSubject(view, difference, hasNamespace);
  const field = isPart(difference) ? formatPath(readDocument(view.state, difference), path) : '';
  return field ? phrase('subject.field', { field: asCode(field, 120), subject }) : subject;
}
