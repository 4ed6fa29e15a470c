// dpkg -L, -S and -V: list, find and verify the files of installed packages.
import { getOwn } from '#lib/json.ts';
import { joinLines } from '#lib/strings.ts';
import { fileAt, type HostState } from '#linux/host/index.ts';
import type { CommandCall } from '#linux/shell/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import { getAllInstalledPackages } from './installed.ts';
import { isConfigFile, listOwnedPaths, listProgramFiles, listTextFiles } from './ownedFiles.ts';

function reportUsage({ err }: CommandCall, text: string): number {
  err.push(`dpkg-query: error: ${text}\n\nUse --help for help about querying packages.\n`);
  return 2;
}

export function listFiles(call: CommandCall, names: readonly string[]): number {
  if (names.length === 0) return reportUsage(call, '--listfiles needs at least one package name argument');
  const packages = getAllInstalledPackages(machineOf(call));
  for (const [i, name] of names.entries()) {
    if (i > 0) call.out.push('\n');
    if (getOwn(packages, name)) call.out.push(joinLines(listOwnedPaths(name)));
    else call.err.push(`dpkg-query: package '${name}' is not installed\n`);
  }
  if (names.every((name) => getOwn(packages, name))) return 0;
  call.err.push('Use dpkg --contents (= dpkg-deb --contents) to list archive files contents.\n');
  return 1;
}

/** A word that is not an absolute path or a pattern matches any part of a path. */
export function searchFiles(call: CommandCall, words: readonly string[]): number {
  if (words.length === 0) return reportUsage(call, '--search needs at least one file name pattern argument');
  const owners = new Map<string, string[]>();
  for (const name of Object.keys(getAllInstalledPackages(machineOf(call))).sort())
    for (const path of listOwnedPaths(name)) owners.getOrInsert(path, []).push(name);
  let status = 0;
  for (const word of words) {
    const pattern = /^[*?/]/.test(word) ? word : `*${word}*`;
    // /bin and /sbin are the same directory as /usr/bin here, so a command is found under each of them.
    const source = pattern
      .replace(/^(\/usr)?\/s?bin\/|[.+^${}()|[\]\\]|\*+|\?/g, (text) => {
        if (text.startsWith('/')) return '/usr/s?bin/';
        if (text.startsWith('*')) return '.*';
        return text === '?' ? '.' : `\\${text}`;
      })
      .replace(/(?<=.)\/$/, '');
    const found = [...owners].filter(([path]) => new RegExp(`^${source}$`).test(path));
    const shown = (path: string): string => (/^(\/usr)?\/s?bin\/[^*?]+$/.test(word) ? word : path);
    call.out.push(joinLines(found.map(([path, names]) => `${names.join(', ')}: ${shown(path)}`)));
    if (found.length > 0) continue;
    call.err.push(`dpkg-query: no path found matching pattern ${pattern}\n`);
    status = 1;
  }
  return status;
}

/** dpkg verifies only the checksums, so it does not report a changed mode. */
function listChangedFiles(host: HostState, name: string): string[] {
  const pristine = { ...host, files: {}, gone: [] };
  const originals: [string, string | undefined][] = [
    ...listProgramFiles(name).map((path): [string, string | undefined] => [path, fileAt(pristine, path)?.text]),
    ...listTextFiles(name).map(([path, { text }]): [string, string] => [path, text]),
  ];
  return originals.sort().flatMap(([path, original]) => {
    const text = fileAt(host, path)?.text;
    const result = text === undefined ? 'missing  ' : '??5??????';
    return text === original ? [] : [`${result} ${isConfigFile(path) ? 'c' : ' '} ${path}`];
  });
}

export function verifyFiles(call: CommandCall, names: readonly string[]): number {
  const machine = machineOf(call);
  const packages = getAllInstalledPackages(machine);
  for (const name of names.length > 0 ? names : Object.keys(packages).sort()) {
    if (getOwn(packages, name)) call.out.push(joinLines(listChangedFiles(machine.host, name)));
    else call.err.push(`dpkg: package '${name}' is not installed\n`);
  }
  return names.every((name) => getOwn(packages, name)) ? 0 : 1;
}
