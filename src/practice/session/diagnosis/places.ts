// Names the place of a difference: an object and its field, or a file, a unit or a setting on a host.
import type { ClusterState } from '#cluster/index.ts';
import { workHostOf } from '#cluster/state.ts';
import { printable } from '#lib/formats/printable.ts';
import type { Json } from '#lib/json.ts';
import { fileAt } from '#linux/host/index.ts';
import { candidateHome } from '../userFiles.ts';
import { diffEdit } from '../walkthrough/editDiff.ts';
import { findHost, readObject } from './differences.ts';
import { parseObjectId, provisionedPrefix } from './objects.ts';
import { asCode, phrase } from './phrases.ts';
import type { Difference, FieldPath, Phrase } from './types.ts';
import { applyLines, valueAt } from './values.ts';

/** A file in the user's directory has a relative name, which is also right on the user's own computer. */
export const shortenPath = (state: ClusterState, { host, subject }: Difference): string =>
  host === workHostOf(state).name && subject.startsWith(`${candidateHome}/`)
    ? subject.slice(candidateHome.length + 1)
    : subject;

export function nameSubject(state: ClusterState, difference: Difference): Phrase {
  const { type, host, subject } = difference;
  if (type === 'bootstrap') return phrase('subject.object', { kind: 'Node', name: host ?? '' });
  if (host !== undefined) {
    const name = shortenPath(state, difference);
    if (name !== subject) return phrase('subject.ownFile', { name: asCode(name) });
    return phrase(`subject.${type === 'lines' || type === 'field' ? 'file' : type}`, { name: asCode(name, 120), host });
  }
  const { kind, name, namespace } = parseObjectId(subject);
  if (name.startsWith(provisionedPrefix))
    return phrase('subject.volume', { name: name.slice(provisionedPrefix.length) });
  const params = { kind: type === 'release' ? 'Helm release' : kind, name: printable(name) };
  return namespace ? phrase('subject.namespaced', { ...params, namespace }) : phrase('subject.object', params);
}

/** What identifies an entry of a list for a reader. */
export const labelOf = (entry: Json): string | undefined =>
  [entry?.mountPath, entry?.name, entry?.key, entry?.path].find((label) => typeof label === 'string');

const maxFieldLength = 80;

/** Returns a path such as `containers[web].ports[0].name`, without the long way to a Pod template's spec. */
export function formatField(object: Json, path: FieldPath, isWhole = false): string {
  const parts = path.map((key, i) => {
    if (typeof key === 'string') return `.${key}`;
    const entry = valueAt(object, path.slice(0, i + 1));
    const label = labelOf(entry);
    return entry === undefined ? '' : `[${!label || label === valueAt(object, path) ? key : label}]`;
  });
  if (isWhole) return asCode(parts.join('').slice(1), 120);
  let field = parts.join('').replace(/^(\.spec\.jobTemplate)?\.spec\.template\.spec\.|^\./, '');
  // The end of a long path says the most.
  while (field.length > maxFieldLength && /^\w+\./.test(field)) field = field.replace(/^\w+\./, '');
  return asCode(field, 120);
}

/** The part of an object whose differences are one mistake: the outermost list other than the containers, or the parent. */
export function sectionOf({ path, line }: Difference): FieldPath {
  const list = path.findIndex((key, i) => typeof key === 'number' && !/ontainers$/.test(String(path[i - 1])));
  if (list >= 0) return path.slice(0, list);
  const isTopLevel = path.length <= 2 || typeof path.at(-2) === 'number' || path.at(-2) === 'spec';
  return line !== undefined || isTopLevel ? path : path.slice(0, -1);
}

export const isSameSection = (a: Difference, b: Difference): boolean =>
  a.host === b.host && a.subject === b.subject && sectionOf(a).join() === sectionOf(b).join();

export function namePlace(state: ClusterState, difference: Difference, path = difference.path): Phrase {
  const subject = nameSubject(state, difference);
  if (difference.type !== 'field' || path.length === 0) return subject;
  return phrase('subject.field', { field: formatField(readObject(state, difference), path), subject });
}

/** Like `namePlace`, but names the field for a deeply nested line of a YAML file. */
export function nameLinePlace(
  state: ClusterState,
  difference: Difference,
  subject = namePlace(state, difference),
): Phrase {
  const host = difference.type === 'lines' && /\.ya?ml$/.test(difference.subject) && findHost(state, difference.host);
  const text = (host && fileAt(host, difference.subject)?.text) || undefined;
  const [header = ''] = text === undefined ? [] : diffEdit(text, applyLines(text, [difference]));
  const field = /^@@ (.+)/.exec(header)?.[1];
  return field === undefined ? subject : phrase('subject.field', { field: asCode(field, 120), subject });
}
