// States what differs in a place and which command caused it, without the solution's value.
import type { ClusterState } from '#cluster/index.ts';
import { fileAt } from '#linux/host/index.ts';
import { deepEqual, isObject, type Json } from '#lib/json.ts';
import { normalizeLines } from '../../labs/checks/file.ts';
import { describeAnswer } from './answers.ts';
import { findHost, isRestart, readObject } from './differences.ts';
import { isAnswerFile } from './files.ts';
import { baseNameOf, isMistake } from './origins.ts';
import { asCode, phrase } from './phrases.ts';
import { formatField, labelOf, nameLinePlace, namePlace, nameSubject } from './places.ts';
import { parseObjectId } from './objects.ts';
import type { DiagnosedTask, Difference, Evidence, Phrase, TracedDifference, Work } from './types.ts';
import { compareValues, listScalars, subtract, valueAt } from './values.ts';

/** Formats a value in YAML's flow style. */
function formatValue(value: Json): string {
  if (Array.isArray(value)) return `[${value.map(formatValue).join(', ')}]`;
  if (!isObject(value)) return String(value) || '""';
  return `{${Object.entries(value)
    .map(([key, inner]) => `${key}: ${formatValue(inner)}`)
    .join(', ')}}`;
}

const maxValueLength = 90;

/** Makes visible what a reader would overlook, such as a final newline. */
const quoteValue = (value: Json): string =>
  asCode(
    typeof value === 'string' && value !== value.trim() ? JSON.stringify(value) : formatValue(value),
    maxValueLength,
  );

/** `isOld` is set for a value that the user has not touched. */
function describeValue(
  { path, mine, reference }: Pick<Difference, 'path' | 'mine' | 'reference'>,
  params: Phrase['params'],
  isOld: boolean,
): Phrase {
  const say = (key: string, value?: Json): Phrase => phrase(`field.${key}`, { ...params, value: quoteValue(value) });
  if (mine === undefined) return say(typeof path.at(-1) === 'number' ? 'lacksEntry' : 'missing');
  if (reference === undefined && formatValue(mine).length > maxValueLength && typeof path.at(-1) === 'string' && !isOld)
    return say('unwanted');
  if (reference === undefined) return say(isOld ? 'remains' : 'extra', mine);
  if (Array.isArray(mine) && Array.isArray(reference)) {
    // Only the correction of a split entry replaces a whole list of objects.
    if (mine.every(isObject) && mine.length > reference.length && reference.length > 0) {
      const first = reference.findIndex((entry, i) => !deepEqual(entry, mine[i]));
      return phrase('field.split', { ...params, first, second: first + 1 });
    }
    const [extra, missing] = [subtract(mine, reference), subtract(reference, mine)];
    if (extra.length + missing.length === 0 && mine.length === reference.length) return say('order');
    if (extra.length > 1 && extra.length < mine.length && missing.length === 0) return say('extraEntries', extra);
    if (extra.length === 0 && missing.length > 0) return say('incomplete', mine);
    if (extra.length === 1 && mine.length > 1) return say(missing.length > 0 ? 'wrongEntry' : 'extraEntry', extra[0]);
  }
  if (
    !isOld &&
    /^(requests|limits|hard|capacity)$/.test(String(path.at(-2))) &&
    Number.parseFloat(mine) === Number.parseFloat(reference)
  )
    return say('unit', mine);
  return say(isOld ? 'unchanged' : 'wrong', mine);
}

const listChangedLines = ({ mine, reference }: Difference): string[] =>
  subtract<string>(mine, reference).filter((line) => line.trim() !== '');

function describeLines(difference: Difference, place: Phrase, isOld: boolean): Phrase {
  const { mine, reference } = difference;
  const [line] = listChangedLines(difference);
  if (line === undefined) {
    const count = Math.max(1, reference.length - mine.length);
    const key = /^[\s-]*?((?:--)?[a-zA-Z][\w./-]*)(?:[=: ]|$)/.exec(subtract<string>(reference, mine)[0] ?? '')?.[1];
    return key ? phrase('lines.missingKey', { place, key: asCode(key) }) : phrase('lines.missing', { place, count });
  }
  const params = { place, line: asCode(line, 90) };
  if (reference.some((other: string) => other.trim() === line.trim())) return phrase('lines.indentation', params);
  if (isOld) return phrase('lines.unchanged', params);
  return phrase(reference.length === 0 ? 'lines.extra' : 'lines.wrong', params);
}

function describeFile(
  task: DiagnosedTask,
  { host, subject: path, mine, reference }: Difference,
  subject: Phrase,
  isOld: boolean,
): Phrase {
  if (!mine) return phrase('missing', { subject });
  if (!reference) return phrase(isOld ? 'remains' : 'extra', { subject });
  if (isAnswerFile(task, host, path)) return describeAnswer(mine.text, reference.text, subject);
  if (mine.text !== reference.text) return phrase(isOld ? 'file.unchanged' : 'file.content', { subject });
  if (mine.mode === reference.mode && mine.owner !== reference.owner)
    return phrase('file.owner', { subject, owner: mine.owner });
  return phrase('file.permissions', { subject, mode: mine.mode.toString(8), owner: mine.owner });
}

function describeRelease({ mine, reference }: Difference, subject: Phrase, isOld: boolean): Phrase {
  const [first] = compareValues(mine, reference);
  if (!first || first.path[0] === 'revision') return phrase('revision', { subject, revision: mine.revision });
  return describeValue(first, { subject, field: formatField(mine, first.path) }, isOld);
}

/** Returns a phrase if the user changed or removed what the task had given, and the solution keeps. */
function describeLoss(
  { start }: DiagnosedTask,
  difference: TracedDifference,
  params: Phrase['params'],
): Phrase | undefined {
  const { type, host, subject, path, line, mine, reference } = difference;
  const machine = findHost(start, host);
  const given =
    host === undefined || type === 'field'
      ? valueAt(readObject(start, difference), path)
      : machine && fileAt(machine, subject)?.text;
  if (given === undefined || reference === undefined || type === 'release') return undefined;
  if (line !== undefined) {
    const isLost = mine.length === 0 && reference.every((each: string) => String(given).split('\n').includes(each));
    return isLost ? phrase('lines.removed', { ...params, line: asCode(reference[0], 90) }) : undefined;
  }
  if (type !== 'field') return mine === undefined ? phrase('deleted', params) : undefined;
  if (!deepEqual(given, reference)) return undefined;
  return phrase(mine === undefined ? 'field.removed' : 'field.changed', {
    ...params,
    value: quoteValue(mine),
    old: quoteValue(given),
  });
}

/** Returns a value of a missing list entry that the task states, and that the user's list does not have. */
function findStatedValue({ lab }: DiagnosedTask, state: ClusterState, difference: Difference): string | undefined {
  const { path, mine, reference } = difference;
  const isEntry = mine === undefined && typeof path.at(-1) === 'number';
  if (!isEntry && !([mine, reference].every(Array.isArray) && subtract(mine, reference).length === 0)) return undefined;
  const own = listScalars(isEntry ? valueAt(readObject(state, difference), path.slice(0, -1)) : mine);
  const stated = (lab.task.match(/`[^`]+`/g) ?? []).flatMap((code) => code.split(/[`=]/));
  return subtract(listScalars(reference), own).find((value) => value !== '' && stated.includes(value));
}

/** `isRepeated` is set if the previous sentence has named the object. */
export function describeDifference(
  task: DiagnosedTask,
  state: ClusterState,
  difference: TracedDifference,
  isRepeated = false,
): Phrase {
  const { type, path, line, mine, reference, origin } = difference;
  const isOld = origin.kind !== 'wrote';
  const subject =
    isRepeated && difference.host === undefined
      ? phrase('subject.same', { kind: parseObjectId(difference.subject).kind })
      : nameSubject(state, difference);
  const [place, field] = [
    nameLinePlace(state, difference, isRepeated && type === 'lines' ? phrase('subject.sameFile') : undefined),
    formatField(readObject(state, difference), path),
  ];
  if (origin.kind === 'substituted')
    return phrase('field.ineffective', {
      subject,
      field: formatField(readObject(state, difference), origin.actual.path),
      value: quoteValue(origin.actual.mine),
    });
  const loss = isOld ? undefined : describeLoss(task, difference, { subject, place, field });
  if (loss) return loss;
  if (line !== undefined) return describeLines(difference, place, isOld);
  const container =
    /^(command|args)$/.test(String(path.at(-1))) && valueAt(readObject(state, difference), path.slice(0, -1));
  // The entries of two commands cannot be compared, because many commands do the same.
  const words = [container?.command, container?.args].flatMap((each) => each ?? []);
  if (!isOld && container?.image && words.length > 0)
    return phrase('field.command', { subject, name: asCode(container.name), value: asCode(words.join(' '), 90) });
  const stated = type === 'field' ? findStatedValue(task, state, difference) : undefined;
  if (stated) return phrase('field.lacksStated', { subject, field, value: asCode(stated) });
  if (type === 'field') return describeValue(difference, { subject, field }, isOld);
  if (type === 'file') return describeFile(task, difference, subject, isOld);
  if (type === 'pods' && origin.kind === 'untouched') return phrase('restart.oldPods', { subject });
  if (isRestart(difference)) return phrase(type === 'pods' ? 'restart.pods' : 'restart.unit', { subject });
  if (type === 'unit') return phrase(reference === 'active' ? 'stopped' : 'running', { subject });
  if (type === 'kernel') return phrase(mine === undefined ? 'unset' : 'setting', { subject, value: quoteValue(mine) });
  if (!mine) return phrase(type === 'package' ? 'package.missing' : 'missing', { subject });
  if (!reference) return phrase(isOld ? 'remains' : 'extra', { subject });
  if (type === 'release') return describeRelease(difference, subject, isOld);
  if (mine.version !== reference.version) return phrase('package.version', { subject, version: asCode(mine.version) });
  return phrase(mine.held ? 'package.held' : 'package.notHeld', { subject });
}

export function nameCommand({ steps }: Work, number: number | undefined): Phrase {
  const step = steps[(number ?? 0) - 1];
  if (!step || number === undefined) return phrase('command.earlier');
  if (step.kind === 'save') return phrase('command.save', { file: asCode(baseNameOf(step.line)) });
  const [first = '', ...more] = step.line.trim().replace(/\\\n/g, ' ').split('\n');
  return phrase('command.typed', { number, line: asCode(more.length > 0 ? `${first} …` : first, 90) });
}

export function describeOrigin(work: Work, { origin, type, subject }: TracedDifference): Phrase[] {
  const command = nameCommand(work, origin.command);
  if (origin.kind === 'untouched' || (origin.kind === 'wrote' && origin.command === undefined)) return [];
  if (origin.kind === 'onlyInFile') return [phrase('origin.onlyInFile', { file: asCode(baseNameOf(origin.path)) })];
  if (origin.kind === 'substituted') return [phrase('origin.wrote', { command })];
  if (origin.kind !== 'misplaced') return [phrase(`origin.${origin.kind}`, { command })];
  const { actual } = origin;
  const isSibling = actual.type === 'field' && actual.subject === subject && actual.host === undefined;
  const isCreated = ['object', 'release', 'file'].includes(type);
  return [
    phrase(isCreated ? 'origin.createdElsewhere' : 'origin.misplaced', {
      command,
      actual: isSibling
        ? formatField(readObject(work.state, actual), actual.path, true)
        : namePlace(work.state, actual),
    }),
  ];
}

const escapePattern = (text: string): string => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');

const asWord = (text: string): string => `(?<![\\w./-])${escapePattern(text)}(?![\\w.-])`;

/** Returns patterns for a field as YAML, JSON and `kubectl describe` print it. */
function listFieldPatterns(state: ClusterState, difference: Difference): string[] {
  const { path, mine, reference } = difference;
  if (mine === undefined) {
    const entry = typeof path.at(-2) === 'number' && !/ontainers$/.test(String(path.at(-3)));
    const label = entry ? labelOf(valueAt(readObject(state, difference), path.slice(0, -1))) : undefined;
    return label === undefined ? [] : [asWord(label)];
  }
  const value = Array.isArray(mine) ? (subtract<Json>(mine, [reference].flat())[0] ?? mine[0]) : mine;
  const text = isObject(value) ? labelOf(value) : String(value).trim();
  const key = escapePattern(String(path.findLast((each) => typeof each === 'string'))).replace(
    /(?<=[a-z])(?=[A-Z])/g,
    ' ?',
  );
  if (!text) return [`^\\W*${key}"?:`];
  return [`${key}.*${asWord(text)}`, ...(/^(\d+|true|false|.{1,2})$/.test(text) ? [] : [asWord(text)])];
}

/** Undefined if no line of any output shows the mistake, as for a missing object. */
export function findEvidence(state: ClusterState, difference: TracedDifference): Evidence | undefined {
  const { origin } = difference;
  if (!isMistake(origin) || difference.type === 'bootstrap') return undefined;
  const shown = 'actual' in origin ? origin.actual : difference;
  const { type, host, subject, line, mine } = shown;
  const { name, namespace = '' } = host === undefined ? parseObjectId(subject) : { name: baseNameOf(subject) };
  const listPatterns = (): string[] => {
    if (line !== undefined)
      return listChangedLines(shown).map((text) => `^(\\d+[:-])?\\s*${escapePattern(text.trim())}\\s*$`);
    if (type === 'field') return listFieldPatterns(state, shown);
    if (type === 'file' && mine && shown.reference)
      return subtract(normalizeLines(mine.text), normalizeLines(shown.reference.text))
        .slice(0, 1)
        .map((text) => `^\\s*${escapePattern(text).replace(/ /g, '\\s+')}\\s*$`);
    if (!mine || shown.reference) return [];
    return [`${asWord(namespace)}.*${asWord(name)}`, `(?<![\\w.-])${escapePattern(name)}(?![\\w.-])`];
  };
  const patterns = listPatterns();
  return patterns.length > 0 ? { name, patterns } : undefined;
}
