// Where the files of a task are for the shell in which a command was typed: in `~` in the simulated bash, and otherwise in
// the working directory.

import { existsSync, realpathSync, statSync } from 'node:fs';
import { join, posix, resolve } from 'node:path';
import { ignoreErrors } from '#lib/errors.ts';
import { type CheckResult, type Lab, withLocalPaths } from '#practice/labs/index.ts';
import { type OpenLab, printable } from '#practice/session/index.ts';
import { listMissingFiles, type RequiredFile } from '#practice/session/labs/missingFiles.ts';
import { withSlashes } from '../../editor/names.ts';
import { createDiskSessionStore } from '../../session/diskSessionStore.ts';
import { keptFilesDirectory } from '../../session/workDirectory.ts';
import { detectLabShell } from '../../system/callingShell.ts';
import { labHome } from '../../system/home.ts';
import { quoteShellArgument } from '../../system/invocation.ts';
import { isUntrustedDirectory } from '../../system/untrustedDirectory.ts';
import { renderMarkdown } from '../../ui/text/markdown.ts';
import { widthOf } from '../../ui/text/width.ts';
import { getSimulatedCaller } from '../inProcess.ts';
import type { OutputStyle } from './outputStyle.ts';

/** The user's own shell stays out of the directory of a lab from a path. Returns it, unless the shell is there anyway. */
export function findAvoidedDirectory(lab: Lab): string | undefined {
  if (!lab.source || detectLabShell() === 'simulated') return undefined;
  const directory = resolve(labHome(), 'work', lab.id);
  return isCurrentDirectory(directory) ? undefined : directory;
}

/** Outside a lab shell, the output recommends the simulated bash, in which a relative path works. */
const formatShellDirectory = (lab: Lab): string =>
  quoteShellArgument(withSlashes((detectLabShell() && findAvoidedDirectory(lab)) ?? '.'));

export const withShellPaths = (text: string, lab: Lab, directory = formatShellDirectory(lab)): string =>
  detectLabShell() === 'simulated' ? text : withLocalPaths(text, lab, directory);

/** A character for private use, which stands for the directory while a text is wrapped. */
const placeholder = '\ue000';

/** The columns that the mark of a list item and the punctuation around a path can take. */
const pathMargin = 16;

/**
 * Calls `render` with a function that inserts the shell's paths. No path is wrapped or read as Markdown, so it can be
 * pasted. The terminal continues a longer one on the next row.
 */
export function renderWithShellPaths(
  lab: Lab,
  width: number,
  render: (insertPaths: (text: string) => string) => readonly string[],
): readonly string[] {
  const directory = formatShellDirectory(lab);
  if (directory === '.') return render((text) => withShellPaths(text, lab));

  const reserveColumns = (_: string, name: string): string =>
    placeholder.repeat(Math.max(1, Math.min(widthOf(directory), width - pathMargin - name.length))) + name;
  const lines = render((text) => withShellPaths(text, lab, placeholder).replace(/\ue000(\/[\w.-]*)/g, reserveColumns));
  return lines.map((line) => line.replace(/\ue000+/g, () => printable(directory)));
}

export const renderLabMarkdown = (text: string, lab: Lab, { width, theme }: OutputStyle): readonly string[] =>
  renderWithShellPaths(lab, width, (insertPaths) => renderMarkdown(insertPaths(text), width, theme));

export function withLocalFindings(result: CheckResult, insertPaths: (text: string) => string): CheckResult {
  const { title, findings, symptom } = result;

  return {
    ...result,
    title: insertPaths(title),
    findings: findings.map((finding) => ({ ...finding, expected: insertPaths(finding.expected) })),
    ...(symptom && { symptom: { ...symptom, expected: insertPaths(symptom.expected) } }),
  };
}

const isCurrentDirectory = (directory: string): boolean =>
  ignoreErrors(() => realpathSync(directory) === realpathSync('.')) === true;

/** The line that must follow a working directory's path if the lab is from a path. */
const describeDirectoryOwner = (directory: string): string[] =>
  isUntrustedDirectory(directory)
    ? ["This directory holds files from the lab's author. Enter it only if you trust them."]
    : [];

/** The simulated bash has no working directory, so the line is left out there. */
export function describeKeptFiles(directory: string): string[] {
  const kept = keptFilesDirectory(directory);
  return detectLabShell() !== 'simulated' && existsSync(kept)
    ? [`Your earlier files: ${quoteShellArgument(kept)}`]
    : [];
}

/** The closing lines of a task. */
export function renderWorkDirectory(directory: string, { theme }: Pick<OutputStyle, 'theme'>): string[] {
  const shell = detectLabShell();
  if (shell === 'simulated') return [];
  const quoted = quoteShellArgument(directory);
  const isElsewhere = shell === 'fixed' && !isCurrentDirectory(directory) && !isUntrustedDirectory(directory);
  return [
    '',
    theme.quiet(`Working directory: ${quoted}`),
    ...describeDirectoryOwner(directory),
    ...describeKeptFiles(directory).map(theme.quiet),
    ...(isElsewhere ? [`This shell cannot follow the task to its directory. Run \`cd ${quoted}\`.`] : []),
  ];
}

/** Names the working directory if an answer file is missing from it, and the user is somewhere else. */
export function describeWorkDirectory(results: readonly CheckResult[], lab: Lab, directory: string): string[] {
  const lacksFile = results
    .flatMap(({ findings }) => findings)
    .some(({ slip, expected }) => slip === 'unwritten' && withShellPaths(expected, lab) !== expected);
  return lacksFile && !isCurrentDirectory(directory)
    ? ["Answer files belong in the lab's directory:", `  ${directory}`, ...describeDirectoryOwner(directory)]
    : [];
}

function hasLocalFile(name: string): boolean {
  const info = ignoreErrors(() => statSync(name));
  return info?.isFile() === true && info.size > 0;
}

function formatRequiredPlace({ path, host }: RequiredFile, directory: string): string {
  if (host !== undefined || path.startsWith('/')) return `${path} on ${host ?? 'base'}`;
  return getSimulatedCaller() ? posix.join('~', path) : join(directory, path);
}

/** One line for each required file that is missing, although the user's directory has a file of that name. */
export function describeStrayFiles({ lab, directory }: OpenLab): string[] {
  const caller = getSimulatedCaller();
  const hasName = caller ? (name: string) => caller.files.includes(name) : hasLocalFile;
  return listMissingFiles(createDiskSessionStore(), lab, hasName).map((file) => {
    const here = caller ? `${caller.shell.cwd} on ${caller.shell.host}` : process.cwd();
    const place = formatRequiredPlace(file, directory);
    const sentence = `${posix.basename(file.path)} is in ${here}, where it is not graded. It belongs at ${place}.`;
    return printable([sentence, ...(place.startsWith(directory) ? describeDirectoryOwner(directory) : [])].join(' '));
  });
}
