// Describes what the user has in a place, as kubectl or the file shows it. These clauses judge nothing.
import { deepEqual, isObject } from '#lib/json.ts';
import type { HostState } from '#linux/host/state.ts';
import { hasChangedOnDisk, readUnitDefinition } from '#linux/host/unitFiles.ts';
import { diffEdit, isItem } from '../../walkthrough/editDiff.ts';
import { isCredentials } from '../compare/credentials.ts';
import {
  type Difference,
  type FieldChange,
  type FieldDifference,
  type FileDifference,
  isMissing,
  keyOf,
  type LinesDifference,
  type ReleaseDifference,
  type Restart,
} from '../compare/difference.ts';
import { readDocument } from '../compare/index.ts';
import { findOwnedObject, objectsOf, parseObjectId } from '../compare/objects.ts';
import { applyLines, compareValues, listScalars, subtract, valueAt } from '../compare/values.ts';
import { baseNameOf, findFile, findHost, isAnswerFile, isEnablement } from '../files.ts';
import { type GradedState, isRequired, mayName } from '../inputs.ts';
import { asCode, phrase, quoteDifference } from '../phrases.ts';
import type { Phrase } from '../types.ts';
import { describeAnswer } from './answers.ts';
import { formatPath, labelOf, namePlace, nameSubject } from './places.ts';

const maxValueLength = 100;
const maxQuotedLines = 3;
export const maxEditedLines = 30;

/** Uses YAML's flow style, and makes visible what a reader would overlook, such as a final newline. */
export function formatValue(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(formatValue).join(', ')}]`;
  if (isObject(value))
    return `{${Object.entries(value)
      .map(([key, inner]) => `${key}: ${formatValue(inner)}`)
      .join(', ')}}`;
  return typeof value === 'string' && /^$|^[ \n]|[ \n]$/.test(value) ? JSON.stringify(value) : String(value);
}

const quoteValue = (value: unknown): string => asCode(formatValue(value), maxValueLength);

/** A long entry is only named, if it has a name. */
function quoteEntry(mine: unknown, reference: unknown): string {
  const text = formatValue(mine);
  const name = valueAt(mine, ['name']);
  const isOnlyNamed = text.length > maxValueLength && typeof name === 'string';
  return isOnlyNamed ? asCode(`{name: ${name}, ...}`) : quoteDifference(text, [formatValue(reference)]);
}

function describeList(
  view: GradedState,
  mine: unknown[],
  reference: unknown[],
  params: Phrase['params'],
): Phrase | undefined {
  const own = mine.map(formatValue);
  const wanted = reference.map(formatValue);
  const extra = subtract(own, wanted);
  const missing = subtract(wanted, own);
  if (extra.length + missing.length === 0 && mine.length === reference.length) return phrase('state.order', params);
  if (mine.every(isObject) && extra.length === 2 && missing.length === 1) return phrase('state.split', params);

  const quoted = extra.slice(0, 4).map((each) => quoteDifference(each, missing));
  if (extra.length > 0 && extra.length < mine.length)
    return phrase('state.entry', { ...params, value: quoted.join(', ') }, 'value');
  if (extra.length > 0) return undefined;

  const values = subtract(listScalars(reference), listScalars(mine));
  const labels = reference.map(labelOf).filter((label) => label !== undefined && values.includes(label));
  const stated = [...labels, ...values].find((value) => isRequired(view, value));
  return stated ? phrase('state.noEntryFor', { ...params, value: asCode(stated) }) : undefined;
}

function describeValue(
  view: GradedState,
  document: unknown,
  { path, mine, reference }: FieldChange,
  subject: Phrase,
): Phrase {
  // The correction of a key replaces its whole map.
  const [renamed] = isObject(mine) && isObject(reference) ? subtract(Object.keys(mine), Object.keys(reference)) : [];
  if (renamed !== undefined) {
    const entry = { path: [...path, renamed], mine: valueAt(mine, [renamed]), reference: undefined };
    return describeValue(view, document, { type: 'field', ...entry }, subject);
  }

  const key = path.at(-1) ?? '';
  const parent = path.slice(0, -1);
  const params = {
    subject,
    field: asCode(formatPath(document, typeof key === 'number' ? parent : path) || 'spec', 120),
  };
  if (typeof key === 'number') {
    if (mine !== undefined) return phrase('state.entry', { ...params, value: quoteEntry(mine, reference) }, 'value');
    const list = [valueAt(document, parent)].flat();
    return describeList(view, list, [...list, reference], params) ?? phrase('state.noEntry', params);
  }

  const list = Array.isArray(mine) && Array.isArray(reference) && describeList(view, mine, reference, params);
  if (list) return list;

  const section = formatPath(document, parent);
  const code =
    mine === undefined
      ? asCode(key, maxValueLength)
      : quoteDifference(`${key}: ${formatValue(mine)}`, [`${key}: ${formatValue(reference)}`]);
  const setting = section ? phrase('subject.setting', { code, section: asCode(section, 120) }) : code;
  return mine === undefined
    ? phrase('state.noField', { subject, setting })
    : phrase('state.field', { subject, setting }, 'value');
}

/** The value of `claimRef` is long, and does not show that its PVC is gone. A check gives the same cause. */
function describeReleased(view: GradedState, difference: FieldDifference): Phrase | undefined {
  const objects = objectsOf(view.state);
  const { uid, namespace, name } = objects.get(difference.subject)?.spec?.claimRef ?? {};
  if (difference.path[1] !== 'claimRef' || !uid || [...objects.values()].some(({ metadata }) => metadata.uid === uid))
    return undefined;

  return phrase('state.released', { subject: nameSubject(view, difference), claim: `${namespace}/${name}` });
}

function describeField(view: GradedState, difference: FieldDifference): Phrase {
  const { task, state } = view;
  const { path, reference } = difference;
  const subject = nameSubject(view, difference);
  const document = readDocument(state, difference);
  if (isCredentials(difference)) {
    const isOld = deepEqual(valueAt(readDocument(task.start, difference), path), difference.mine);
    return isOld ? phrase('state.oldContent', { subject }) : phrase('state.credentials', { subject }, 'value');
  }

  const released = describeReleased(view, difference);
  if (released) return released;

  const { kind, name } = parseObjectId(difference.subject);
  // The comparison leaves out what the cluster has allocated, but kubectl shows it.
  const stored = valueAt(objectsOf(state).get(difference.subject), path);
  const mine = difference.mine ?? (typeof stored === 'object' ? undefined : stored);
  if (kind === 'Node' && path[1] === 'unschedulable') {
    if (mine && !valueAt(readDocument(task.start, difference), path))
      return phrase('state.nowCordoned', { name }, 'value');
    return phrase(mine ? 'state.cordoned' : 'state.notCordoned', { name });
  }

  if (kind === 'Secret' && path[0] === 'data' && mine !== undefined)
    return phrase('state.secret', { subject, key: asCode(keyOf(difference)), value: quoteValue(mine) }, 'value');
  const wasGiven = reference !== undefined && deepEqual(valueAt(readDocument(task.start, difference), path), reference);
  if (!wasGiven || typeof mine === 'object' || typeof path.at(-1) === 'number')
    return describeValue(view, document, { ...difference, mine }, subject);

  const old = formatValue(reference);
  const value = formatValue(mine);
  const params = {
    place: namePlace(view, difference),
    old: quoteDifference(old, [value]),
    value: quoteDifference(value, [old]),
  };
  return phrase(mine === undefined ? 'state.removed' : 'state.changed', params, 'change');
}

export const listOwnLines = ({ mine, reference }: LinesDifference): string[] =>
  subtract(mine, reference).filter((line) => line.trim() !== '');

/** In a file that was replaced as a whole, the lines of one difference need not have anything to do with each other. */
function isRewritten({ task, state }: GradedState, difference: LinesDifference): boolean {
  const [now = [], before = []] = [state, task.start].map((each) => findFile(each, difference)?.text.split('\n'));
  return subtract(now, before).length > maxEditedLines;
}

function describeLines(view: GradedState, difference: LinesDifference): Phrase {
  const { mine, reference } = difference;
  const isShifted = (own: string): boolean => reference.some((other) => other.trim() === own.trim());
  const [line, ...others] = listOwnLines(difference);
  const subject = namePlace(view, difference);

  // Only the lines together have been tested, so none of them is quoted alone.
  if (line !== undefined && others.length > 0 && ![line, ...others].every(isShifted)) {
    if (others.length >= maxQuotedLines || isRewritten(view, difference))
      return phrase('state.newContent', { subject });
    const lines = [line, ...others].map((each) => quoteDifference(each, reference)).join(', ');
    return phrase('state.lines', { subject, lines }, 'value');
  }

  if (line === undefined) {
    const key = /^[\s-]*?((?:--)?[a-zA-Z][\w./-]*)(?:[=: ]|$)/.exec(subtract(reference, mine)[0] ?? '')?.[1];
    return phrase(key ? 'state.noLineWith' : 'state.noLine', { subject, key: asCode(key ?? '') });
  }

  // A line of a manifest, such as `path: /srv`, says little without its field. A list item needs it at any depth.
  const text =
    (/\.ya?ml$/.test(difference.subject) && !line.includes('--') && findFile(view.state, difference)?.text) || '';
  const [header = ''] = text ? diffEdit(text, applyLines(text, [difference]), isItem(line) ? 1 : undefined) : [];
  const section = /^@@ (?:spec\.)?(.+)/.exec(header)?.[1];
  const code = quoteDifference(line, reference);
  const params = { subject, line: section ? phrase('subject.setting', { code, section: asCode(section, 120) }) : code };
  return isShifted(line) ? phrase('state.indentation', params) : phrase('state.line', params, 'value');
}

/** For an object, a release or a file that only one side has. */
function describePresence(view: GradedState, difference: Difference, subject: Phrase): Phrase {
  const { start } = view.task;
  const { host, subject: id } = difference;
  const owned = findOwnedObject(start, id);
  const present = objectsOf(view.state).get(id);
  if (owned && present)
    return phrase(deepEqual(owned.metadata.labels, present.metadata.labels) ? 'state.orphaned' : 'state.unselected', {
      subject,
    });

  const wasGiven = objectsOf(start).has(id) || findFile(start, difference);
  if (!isMissing(difference))
    return wasGiven ? phrase('state.remains', { subject }) : phrase('state.exists', { subject }, 'surplus');

  const nameOnHost = (name: string): Phrase => nameSubject(view, { ...difference, subject: name });
  if (isEnablement(difference)) return phrase('state.notEnabled', { subject: nameOnHost(baseNameOf(id)) });
  if (mayName(view, difference)) return phrase('state.missing', { subject });

  return host
    ? phrase('state.missingFile', { subject: nameOnHost(id.slice(0, id.lastIndexOf('/') + 1)) })
    : phrase('state.missingKind', { kind: parseObjectId(id).kind });
}

function describeFile(view: GradedState, difference: FileDifference, subject: Phrase): Phrase {
  const { mine, reference } = difference;
  if (!mine || !reference) return describePresence(view, difference, subject);
  if (isAnswerFile(view.task, difference)) return describeAnswer(mine.text, reference.text, subject);
  if (mine.text === reference.text)
    return phrase('state.permissions', { subject, mode: mine.mode.toString(8), owner: mine.owner }, 'value');
  return phrase(findFile(view.task.start, difference)?.text === mine.text ? 'state.oldContent' : 'state.newContent', {
    subject,
  });
}

/** Returns the first choice in which two revisions of a release differ. */
export const findReleaseChange = ({ mine, reference }: ReleaseDifference): FieldChange | undefined =>
  mine && reference && compareValues(mine, reference).find((each) => each.type === 'field');

function describeRelease(view: GradedState, difference: ReleaseDifference, subject: Phrase): Phrase {
  const change = findReleaseChange(difference);
  if (!change) return describePresence(view, difference, subject);
  if (change.path[0] === 'chartVersion')
    return phrase('state.chartVersion', { subject, version: quoteValue(change.mine) }, 'value');
  if (change.path[0] === 'revision') return phrase('state.history', { subject });
  return describeValue(view, difference.mine, change, subject);
}

/** systemd does not notice a drop-in in a directory that it has not read yet. */
export const needsReload = (host: HostState, unit: string): boolean =>
  hasChangedOnDisk(host, unit) ||
  !deepEqual(readUnitDefinition(host, unit), readUnitDefinition(host, unit, host.dropInDirectories));

function describeRestart({ state }: GradedState, { method, host, subject: id }: Restart, subject: Phrase): Phrase {
  const machine = findHost(state, host);
  if (method === 'unit' && machine?.units[id]?.active === 'inactive') return phrase('state.stopped', { subject });
  if (method === 'unit')
    return phrase(machine && needsReload(machine, id) ? 'state.staleUnitFile' : 'state.staleUnit', { subject });
  if (method === 'rescale') return phrase('state.overlappingPods', { subject });
  const isRecreated = method === 'recreate' || /^(Pod|Job)\//.test(id);
  return phrase(isRecreated ? 'state.staleObject' : 'state.stalePods', { subject });
}

const ruleFlags = { source: '-s', destination: '-d', protocol: '-p', port: '--dport', target: '-j' };

/** Returns the arguments of iptables, or undefined unless the value is one rule. */
export function formatFilterRule(rule: unknown, action: '-A' | '-I' | '-D'): string | undefined {
  if (!isObject(rule) || !rule.chain) return undefined;
  const words = Object.entries(ruleFlags).flatMap(([key, flag]) => (rule[key] ? [flag, rule[key]] : []));
  return [action, rule.chain, ...words].join(' ');
}

/** `mine` is one rule only if the others are the same. */
function describeFirewall(mine: unknown, host: string): Phrase {
  const rule = formatFilterRule(mine, '-A');
  return rule
    ? phrase('state.rule', { host, rule: asCode(rule, maxValueLength) }, 'value')
    : phrase('state.otherRules', { host });
}

/** An entry that only lists a patch file is correct. The mistake is in that file. */
function describePatchFile({ path, mine }: FieldDifference, subject: Phrase): Phrase | undefined {
  const [entry, another] = path[0] === 'patches' && path.length <= 2 ? [mine].flat() : [];
  const file = another === undefined ? valueAt(entry, ['path']) : undefined;
  return typeof file === 'string' ? phrase('state.patchFile', { subject, file: asCode(file) }) : undefined;
}

export function describeState(view: GradedState, difference: Difference): Phrase {
  const subject = nameSubject(view, difference);
  const { host = '' } = difference;
  switch (difference.type) {
    case 'field':
      return describePatchFile(difference, subject) ?? describeField(view, difference);
    case 'lines':
      return describeLines(view, difference);
    case 'file':
      return describeFile(view, difference, subject);
    case 'release':
      return describeRelease(view, difference, subject);
    case 'restart':
      return describeRestart(view, difference, subject);
    case 'object':
      return describePresence(view, difference, subject);
    case 'unit':
      return phrase(difference.mine ? 'state.running' : 'state.stopped', { subject });
    case 'kernel': {
      if (difference.subject === 'swaps' && listScalars(difference.mine ?? []).length > 0)
        return phrase('state.swap', { host });
      if (difference.subject === 'filter') return describeFirewall(difference.mine, host);
      const path = difference.path.slice(difference.path[0] === 'parameters' ? 1 : 0);
      return describeValue(view, {}, { ...difference, type: 'field', path }, phrase('subject.kernel', { host }));
    }
    case 'package': {
      const { mine, reference } = difference;
      if (!mine) return phrase('state.notInstalled', { subject });
      if (mine.version !== reference?.version)
        return phrase('state.version', { subject, version: asCode(mine.version) }, 'value');
      return phrase(mine.held ? 'state.held' : 'state.notHeld', { subject });
    }
    case 'bootstrap': {
      const { mistake } = difference;
      if (mistake.startsWith('--')) return phrase('state.initFlag', { host, flag: asCode(mistake) });
      return phrase(mistake === 'worker' ? 'state.worker' : 'state.separateCluster', { host });
    }
  }
}
