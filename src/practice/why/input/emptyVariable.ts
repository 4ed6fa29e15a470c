// Finds an empty variable in the host or the port of a URL that a failed command has requested.
import { escapeRegExp } from '#lib/strings.ts';
import { listTracedCommands } from '../commandLine.ts';
import { sentence } from '../steps.ts';
import type { Cause, CommandTrace } from '../types.ts';
import { inCommand } from './proposals.ts';

const variable = /\$\{?([A-Za-z_]\w*)\}?/;

/** Compares a typed word with what a program has received. Returns the name of the variable and that argument. */
function matchEmptyVariable(word: string, received: readonly string[]): { name: string; url: string } | undefined {
  const [authority = ''] = /^(?:https?:\/\/[^/]*|[^/]*:[^/]*)/.exec(word) ?? [];
  // Literal text and the names of variables alternate.
  const parts = word.split(variable);
  const pattern = new RegExp(`^${parts.map((part, i) => (i % 2 === 0 ? escapeRegExp(part) : '(\\S*?)')).join('')}$`);
  const names = authority.split(variable).filter((_, i) => i % 2 === 1);

  const [url = '', ...values] = received.map((each) => pattern.exec(each)).find(Boolean) ?? [];
  const name = names.find((_, i) => values[i] === '');
  return name === undefined ? undefined : { name, url };
}

export function findEmptyVariable({ command, status, effects }: CommandTrace): Cause | undefined {
  const failed = status === 0 ? [] : (effects?.programs.filter((program) => program.status !== 0) ?? []);
  const received = failed.flatMap(({ argv }) => argv.flatMap((argument) => argument.split(' ')));
  const words = listTracedCommands(command).flatMap(({ words: all }) => {
    const client = all.findIndex((word) => word === 'curl' || word === 'wget');
    return client < 0 ? [] : all.slice(client + 1).filter((word) => /^[\w$][^\s=]*$/.test(word));
  });

  const found = words.map((word) => matchEmptyVariable(word, received)).find(Boolean);
  return found && { text: sentence('slips.emptyVariable', found), where: [inCommand] };
}
