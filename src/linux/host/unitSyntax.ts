// Parses a systemd unit file, with the diagnostics of systemd 252. unitKeys.json has the keys of each section, as
// `systemd --dump-configuration-items` prints them.
import { printable } from '#lib/formats/printable.ts';
import { getOwn } from '#lib/json.ts';
import { memoizeByText } from '#lib/memoize.ts';
import type { UnitDirective } from './unitDirectives.ts';
import unitKeys from './unitKeys.json' with { type: 'json' };

export interface ParsedUnitFile {
  /** The settings that systemd uses, in order. */
  directives: readonly UnitDirective[];
  /** What it logs about the others, each as `LINE: MESSAGE`. */
  diagnostics: readonly string[];
}

/** The values that systemd can parse, and its name for them. */
const valueRules: Readonly<Record<string, readonly [RegExp, string]>> = {
  Restart: [/^(no|always|on-(success|failure|abnormal|watchdog|abort))$/, 'service restart specifier'],
  RestartSec: [/^(infinity|([\d.]+\s*[a-z]*\s*)+)$/, 'sec value'],
  Type: [/^(simple|exec|forking|oneshot|dbus|notify|idle)$/, 'service type'],
};

const keysOf = (section: string): string | undefined => getOwn<string>(unitKeys, section);

/** The keys of the sections of other unit types are not checked. */
const isKnownSection = (section: string): boolean =>
  keysOf(section) !== undefined || /^(Automount|Mount|Path|Scope|Slice|Swap|Timer)$/.test(section);

function findDirectiveError([section, key, value]: UnitDirective): string | undefined {
  if (key === '') return "Missing key name before '=', ignoring line.";
  const keys = keysOf(section);
  if (keys !== undefined && (key.includes(' ') || !` ${keys} `.includes(` ${key} `)))
    return `Unknown key '${key}' in section [${section}], ignoring.`;
  if (key === 'EnvironmentFile' && !/^(-?[/%]|$)/.test(value))
    return `EnvironmentFile= path is not absolute, ignoring: ${value.replace(/^-/, '')}`;
  const [pattern, name] = getOwn(valueRules, key) ?? [];
  return pattern && !pattern.test(value) ? `Failed to parse ${name}, ignoring: ${value}` : undefined;
}

/** Splits text into words as systemd does, honoring quotes. */
export const splitSystemdWords = (text: string): string[] =>
  [...text.matchAll(/(?:[^\s"']|"[^"]*"|'[^']*')+/g)].map(([word]) =>
    word.replace(/"([^"]*)"|'([^']*)'/g, (_, double, single) => double ?? single),
  );

/** Yields the lines with their numbers. A trailing backslash continues a line, which gets the number of its last part. */
function* joinContinuations(text: string): Generator<[line: string, number: number]> {
  let start = '';
  for (const [i, line] of `${text}\n`.split('\n').entries()) {
    if (/^\s*[#;]/.test(line)) continue;
    if (line.endsWith('\\')) start += `${line.slice(0, -1)} `;
    else {
      yield [`${start}${line}`.trim(), i + 1];
      start = '';
    }
  }
}

export const parseUnitFile = memoizeByText((text: string): ParsedUnitFile => {
  const directives: UnitDirective[] = [];
  const diagnostics: string[] = [];
  let section: string | undefined;
  for (const [line, number] of joinContinuations(text)) {
    const report = (message: string): number => diagnostics.push(`${number}: ${printable(message)}`);
    const heading = /^\[(.+)\]$/.exec(line)?.[1];
    const equals = line.indexOf('=');
    if (heading !== undefined) {
      section = heading;
      if (!isKnownSection(heading) && !heading.startsWith('X-')) report(`Unknown section '${heading}'. Ignoring.`);
    } else if (line === '' || line.startsWith('X-')) continue;
    else if (section === undefined) report('Assignment outside of section. Ignoring.');
    else if (!isKnownSection(section)) continue;
    else if (equals < 0) report("Missing '=', ignoring line.");
    else {
      const directive: UnitDirective = [section, line.slice(0, equals).trim(), line.slice(equals + 1).trim()];
      const error = findDirectiveError(directive);
      if (error) report(error);
      else directives.push(directive);
      if (!error && directive[1] === 'Environment')
        for (const word of splitSystemdWords(directive[2]).filter((each) => !/^[A-Za-z_]\w*=/.test(each)))
          report(`Invalid environment assignment, ignoring: ${word}`);
    }
  }
  return { directives, diagnostics };
});
