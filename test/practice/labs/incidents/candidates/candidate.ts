// A repair that is derived from the difference between a healthy and a broken cluster, and the commands that it uses.
import type { Json } from '#lib/json.ts';
import { escapeRegExp } from '#lib/strings.ts';
import type { CandidateKind } from '#practice/labs/incidents/types.ts';

export interface CandidateRepair {
  kind: CandidateKind;
  script: string;
}

export const withInput = (command: string, text: string): string => `${command} <<'END'\n${text.trimEnd()}\nEND`;

/** Returns the lines that `text` has and `other` lacks. */
export const listOwnLines = (text: string, other: string): string[] =>
  text.split('\n').filter((line) => !other.split('\n').includes(line));

export const deleteLines = (text: string, lines: readonly string[]): string =>
  text
    .split('\n')
    .filter((line) => !lines.includes(line))
    .join('\n');

/** Returns the first word that differs between two versions of a text, if each has exactly one line of its own. */
export function findChangedWord(healthy: string, broken: string): [right: string, wrong: string] | undefined {
  const [before = [], after = []] = [listOwnLines(healthy, broken), listOwnLines(broken, healthy)].map((lines) =>
    lines.length === 1 ? lines[0]?.split(/[\s=:,]+/) : [],
  );
  const right = before.find((word) => !after.includes(word));
  const wrong = after.find((word) => !before.includes(word));
  return right && wrong ? [right, wrong] : undefined;
}

export const replaceWord = (text: string, from: string, to: string): string =>
  text.replace(new RegExp(`(?<![\\w-])${escapeRegExp(from)}(?![\\w-])`, 'g'), () => to);

/** Returns a copy without the fields that have one of these names, at any depth. */
export const omitFields = (value: Json, names: readonly string[]): Json =>
  JSON.parse(JSON.stringify(value, (key, inner) => (names.includes(key) ? undefined : inner)));

export const probeFields = ['readinessProbe', 'livenessProbe', 'startupProbe'];
