// Removes from a command's output what differs between two right answers: ages, generated names, addresses and order.
import { inNetwork } from '#lib/formats/ip.ts';
import { omission } from './output.ts';

/** The characters of generated names. */
const generated = '[bcdfghjklmnpqrstvwxz2456789]';

const ids = /\b[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}\b|\b[\da-f]{12,}\b/g;

/** Also as they appear in DNS names. A range and a loopback address are settings, and `3.6.8-0` is a version. */
const addresses = /\b(?!127\.|0\.)\d+([.-])\d+(?:\1\d+){2}\b(?!\/\d)/g;

const otherIncidentalValues: readonly [RegExp, string][] = [
  [/\d\d:\d\d:\d\d(\.\d+)?|(?<= )\d\d:\d\d(?= )/g, 'TIME'],
  [new RegExp(`(-${generated}{8,10}|-\\d{8})(-${generated}{5})?\\b|-${generated}{5}\\b`, 'g'), '-SUFFIX'],
  [/\b3[0-2]\d{3}(?=\/(TCP|UDP))|(?<=ADDRESS:)[3-6]\d{4}\b/g, 'PORT'],
  [/\b(\d+(ms|s|m|min|h|d) ?)+ ago\b|\b(after|took =) [\d.]+ ?(ms|milliseconds)\b/g, 'AGE'],
  [/(?<=(cpu|memory): )\d+%(?=\/)/g, 'USAGE'],
];

const incidentalColumn = /^(AGE|LAST SEEN|LAST SCHEDULE|DURATION|CREATED|UPDATED|RESTARTS|ATTEMPT|(CPU|MEMORY)\(.*)$/;

/** Only its column tells an age from a quantity such as `100m`. An output can have several tables. */
function removeIncidentalColumns(lines: readonly string[]): string[] {
  let headers: RegExpExecArray[] = [];
  return lines.map((line) => {
    if (/^[A-Z][A-Z -]* {2}[A-Z]/.test(line)) headers = [...line.matchAll(/\S+( \S+)*/g)];
    if (headers.length === 0) return line;
    return headers
      .map((header, i) => (incidentalColumn.test(header[0]) ? '' : line.slice(header.index, headers[i + 1]?.index)))
      .join('');
  });
}

/** False if the text has only a longer number that begins with the value. */
const hasValue = (text: string, value: string): boolean =>
  text
    .split(value)
    .slice(1)
    .some((rest) => !/^\d/.test(rest));

/** Returns the ranges in a text that contain an address. */
const findRanges = (text: string, address: string): string[] =>
  (text.match(/\d+(\.\d+){3}\/\d+/g) ?? []).filter((range) => inNetwork(address, range));

/**
 * Returns one string for each command's output. A value that the task states is never incidental, and order counts if the
 * task asks for one. Of an ID or an address, it counts whether another command prints it too, as when a file is compared
 * with its source. So does the range that contains an address.
 */
export function normalizeOutputs(outputs: readonly (readonly string[])[], task: string): string[] {
  const isOrdered = /\b(sort|sorted|ordered)\b/i.test(task);
  const replace = (text: string, pattern: RegExp, describe: (value: string) => string): string =>
    text.replace(pattern, (value) => (hasValue(task, value) ? value : describe(value)));
  return outputs.map((output, index) => {
    const others = outputs
      .filter((_, i) => i !== index)
      .flat()
      .join('\n');
    let text = removeIncidentalColumns(output).join('\n');
    text = replace(text, ids, (id) => (others.includes(id.slice(0, 12)) ? 'SAME ID' : 'ID'));
    text = replace(
      text,
      addresses,
      (address) => `${findRanges(`${task} ${others}`, address)} ${hasValue(others, address) ? 'SAME ' : ''}ADDRESS`,
    );
    for (const [pattern, name] of otherIncidentalValues) text = replace(text, pattern, () => name);
    const lines = text
      .split('\n')
      .map((line) =>
        line
          .replaceAll(omission, '')
          .replace(/(?<=\S)\s+/g, ' ')
          .trimEnd(),
      )
      .filter(Boolean);
    return (isOrdered ? lines : lines.sort()).join('\n');
  });
}
