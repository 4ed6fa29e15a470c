// Adapts the error messages of the GNU-style host tools to containers, which have no UTF-8 locale and often use
// BusyBox's wording.
import { type CommandCall, deriveCall, FileError, type OutputSink, type ShellCommand } from '#linux/shell/index.ts';

/** BusyBox applets that report a missing or unreadable file with "can't open". */
const cantOpenApplets = ['cat', 'tail', 'sort', 'uniq', 'more', 'less', 'base64', 'md5sum', 'sha1sum', 'sha256sum'];

/** Rewrite rules from GNU to BusyBox error messages, without the tool name prefix. */
const busyboxRewrites: readonly (readonly [gnu: RegExp, own: string])[] = [
  [/^cannot access '(.*)': (.*)$/, '$1: $2'],
  [/^cannot (?:read: |open ')(.*?)'?(?: for reading)?: (.*)$/, '$1: $2'],
  [/^cannot statx? '(.*)': (.*)$/, "can't stat '$1': $2"],
  [/^cannot create directory '(.*)': (.*)$/, "can't create directory '$1': $2"],
  [/^cannot create regular file '(.*)': (.*)$/, "can't create '$1': $2"],
  [/^cannot move '(.*)' to '(.*)': (.*)$/, "can't rename '$1': $3"],
  [/^cannot remove '(.*)': Is a directory$/, "'$1' is a directory"],
  [/^cannot remove '(.*)': (.*)$/, "can't remove '$1': $2"],
  [/^failed to remove '(.*)': (.*)$/, "'$1': $2"],
  [/^cannot set date: (.*)$/, "can't set date: $1"],
  [/^changing (?:ownership|permissions) of '(.*)': (.*)$/, '$1: $2'],
  [/^cannot touch '(.*)': (.*)$/, '$1: $2'],
  [/^-r not specified; (omitting directory .*)$/, '$1'],
  [/^invalid time interval '(.*)'$/, "invalid number '$1'"],
  [/^invalid option -- '(.*)'$/, 'unrecognized option: $1'],
];

function toBusyboxMessage(name: string, text: string): string | undefined {
  if (text.startsWith(`Try '${name} --help'`)) return undefined;
  if (!text.startsWith(`${name}: `)) return text;

  let problem = text.slice(name.length + 2);
  for (const [gnu, own] of busyboxRewrites) problem = problem.replace(gnu, own);
  if (name === 'sh' || name === 'ash')
    problem = problem.replace(/^([^':]+): No such file or directory$/, "can't open '$1': No such file or directory");
  if (name === 'mv') problem = problem.replace(/^can't stat /, "can't rename ");
  if (cantOpenApplets.includes(name))
    problem = problem
      .replace(/^([^'].*): Is a directory$/, 'read error: Is a directory')
      .replace(/^([^'].*): (No such file or directory|Permission denied)$/, "can't open '$1': $2");

  return `${name}: ${problem}`;
}

/** Replaces typographic quotes with ASCII quotes, because no image sets a locale. */
const toAsciiQuotes = (text: string): string => text.replace(/[\u2018\u2019]/g, "'");

function createRewritingSink(family: 'busybox' | 'debian', name: string, err: OutputSink): OutputSink {
  const push = (text: string): void => {
    const lines = toAsciiQuotes(text).split('\n');
    err.push(
      (family === 'debian'
        ? lines.map((line) =>
            line.replace(
              /^((?:\S*\/)?(?:da)?sh): ([^:]+): No such file or directory$/,
              '$1: 0: cannot open $2: No such file',
            ),
          )
        : lines.flatMap((line) => toBusyboxMessage(name, line) ?? [])
      ).join('\n'),
    );
  };
  return { push, drain: () => err.drain(), close: () => err.close(), terminal: err.terminal };
}

/** Maps GNU exit statuses to BusyBox's, for the tools where they differ. */
const busyboxExitStatuses: Readonly<Record<string, Readonly<Record<number, number>>>> = {
  ls: { 2: 1 },
  timeout: { 124: 143 },
};

/**
 * Wraps a tool so that its error messages and exit statuses match the image family. A thrown FileError is reported on
 * stderr.
 */
export const withFamilyErrors = (family: 'busybox' | 'debian', command: ShellCommand): ShellCommand =>
  function* (call: CommandCall) {
    const err = createRewritingSink(family, call.name, call.err);
    try {
      // callWith preserves the rest of the call, including its lazily computed environment.
      const status = yield* command(deriveCall(call, { err }));
      return (family === 'busybox' ? busyboxExitStatuses[call.name]?.[status] : undefined) ?? status;
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      err.push(`${call.name}: ${error.message}\n`);
      return 1;
    }
  };
