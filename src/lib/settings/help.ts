// The `--help` of a component: its flags with their types and defaults. flagTypes.json has the types other than `string`
// that the real programs print.
import { getOwn } from '../json.ts';
import flagTypes from './flagTypes.json' with { type: 'json' };
import { flagDefaultsOf, isBooleanFlag } from './flagValues.ts';
import type { ConfigurableProgram } from './index.ts';

const shorthands: Readonly<Record<string, string>> = { help: 'h', v: 'v' };

function typeOf(program: ConfigurableProgram, name: string): string {
  if (name === 'help' || isBooleanFlag(program, name)) return 'bool';
  // etcd does not use pflag, and prints no types.
  if (program === 'etcd') return '';
  return Object.entries(flagTypes).find(([, names]) => names.split(' ').includes(name))?.[0] ?? 'string';
}

function formatDefault(value: string | undefined, type: string): string {
  if (value === undefined) return '';
  return `(default ${type === 'string' ? JSON.stringify(value) : type === 'strings' ? `[${value}]` : value})`;
}

export const isHelpRequest = (args: readonly string[]): boolean => args.some((arg) => /^(-h|--?help)$/.test(arg));

/** `descriptions` is for the flags whose description has facts that users look up. */
export function formatComponentHelp(
  program: ConfigurableProgram,
  flags: readonly string[],
  descriptions: Readonly<Record<string, string>> = {},
): string {
  const rows = [...new Set(flags)].sort().map((name) => {
    const type = typeOf(program, name);
    const shorthand = getOwn(shorthands, name);
    const usage = `  ${shorthand ? `-${shorthand},` : '   '} --${name} ${type === 'bool' ? '' : type}`.trimEnd();
    const description = name === 'help' ? `help for ${program}` : getOwn(descriptions, name);
    const text = [description, formatDefault(getOwn(flagDefaultsOf(program), name), type)].filter(Boolean).join(' ');
    return { usage, text };
  });
  const width = Math.max(...rows.map(({ usage }) => usage.length));
  const reference =
    program === 'etcd'
      ? 'https://etcd.io/docs/latest/op-guide/configuration/'
      : `https://kubernetes.io/docs/reference/command-line-tools-reference/${program}/`;
  return [
    `Usage:\n  ${program} [flags]\n\nFlags:`,
    ...rows.map(({ usage, text }) => `${usage.padEnd(width)}   ${text}`.trimEnd()),
    `\ncka-lab: this help omits most descriptions. See ${reference}`,
  ].join('\n');
}
