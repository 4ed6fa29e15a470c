// Determines how the user invokes `cka-lab`, so that the commands suggested in messages work when typed.
import { existsSync, readFileSync } from 'node:fs';
import { basename, delimiter, isAbsolute, join, relative, resolve } from 'node:path';
import { singleQuoted } from '#lib/formats/stringFormat.ts';
import { outputColumns } from './stdio.ts';

interface InvocationContext {
  env: Readonly<Record<string, string | undefined>>;
  /** The path of the running script. */
  script: string;
  cwd: string;
}

/** Quotes a string, if needed, so that a shell treats it as one word. */
export function quoteShellArgument(text: string): string {
  if (/^[\w./\\:@%+=-]+$/.test(text)) return text;
  return process.platform === 'win32' ? `"${text}"` : singleQuoted(text);
}

/** Formats the command that sets an environment variable. On Windows, shows both the PowerShell and cmd forms. */
export function formatEnvAssignment(name: string, value: string, platform: NodeJS.Platform = process.platform): string {
  return platform === 'win32'
    ? `$env:${name} = "${value}"    or, in cmd:    set "${name}=${value}"`
    : `export ${name}=${quoteShellArgument(value)}`;
}

/**
 * Returns the npx command to suggest in messages, with the file or Git URL that npx installed from. The package is not
 * on the public registry, so its name alone would not work.
 */
function npxCommand(cache: string): string | undefined {
  try {
    const source: string = JSON.parse(readFileSync(join(cache, 'package.json'), 'utf8')).dependencies['cka-lab'];
    if (source.startsWith('file:'))
      return `npx ${quoteShellArgument(`file:${resolve(cache, source.slice('file:'.length))}`)}`;
    return /^(?:git|https?:)/.test(source) ? `npx ${quoteShellArgument(source)}` : undefined;
  } catch {
    return undefined;
  }
}

/** A package manager adds `node_modules/.bin` to the PATH only for the command that it runs, as in `pnpm dlx`. */
const isOnUserPath = (path: string): boolean =>
  path
    .split(delimiter)
    .some((directory) => !/node_modules[/\\]\.bin$/.test(directory) && existsSync(join(directory, 'cka-lab')));

export function detectInvocation(
  { env, script: running, cwd }: InvocationContext = {
    env: process.env,
    script: process.argv[1] ?? '',
    cwd: process.cwd(),
  },
): string {
  // `cka-lab shell` has put it on the PATH.
  if (env.CKA_LAB_SHELL) return 'cka-lab';
  // The entry point of kubectl prints such messages too.
  const script = running.replace(/kubectl\.js$/, 'cka-lab.js');
  const directory = script.replaceAll('\\', '/').replace(/\/[^/]*$/, '');
  const npxCache = /^.*\/_npx\/[^/]+/.exec(directory)?.[0];
  if (npxCache !== undefined) return npxCommand(npxCache) ?? `node ${quoteShellArgument(script)}`;

  // Outside the project, npx would look the name up in the registry.
  const project = /^(.*)\/node_modules\/\.bin$/.exec(directory)?.[1];
  if (project !== undefined)
    return relative(project, cwd).startsWith('..') ? `node ${quoteShellArgument(script)}` : 'npx cka-lab';

  // An installed package is invoked by name if the shell can find it, and a checkout by its script path.
  const isInstalled = !basename(script).endsWith('.js') || directory.endsWith('/node_modules/cka-lab/bin');
  if (isInstalled && (env.PATH === undefined || isOnUserPath(env.PATH))) return 'cka-lab';

  const near = relative(cwd, script);
  return `node ${quoteShellArgument(near.startsWith('..') || isAbsolute(near) ? script : near)}`;
}

/** Replaces `cka-lab` in each backticked command with the user's actual invocation. */
export const substituteInvocation = (text: string): string =>
  text.replace(/`cka-lab(?=[ `])/g, () => `\`${detectInvocation()}`);

/** Matches a word or a whole backticked command. Commands are not wrapped so that they can be copied. */
const unbreakableTokens = /`[^`]*`\S*|\S+/g;

/** Applies `substituteInvocation` and wraps lines between words, since a terminal would break them mid-word. */
export function formatUserMessage(text: string, columns = outputColumns() || Number.POSITIVE_INFINITY): string {
  const wrapLine = (line: string): string =>
    (line.match(unbreakableTokens) ?? []).reduce(
      (wrapped, piece) =>
        `${wrapped}${wrapped.length - wrapped.lastIndexOf('\n') + piece.length > columns ? '\n' : ' '}${piece}`,
    );
  return substituteInvocation(text)
    .split('\n')
    .map((line) => (line.length > columns ? wrapLine(line) : line))
    .join('\n');
}
