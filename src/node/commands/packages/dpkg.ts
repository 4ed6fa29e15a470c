// dpkg and dpkg-query: list, inspect and install packages.

import { getOwn } from '#lib/json.ts';
import { type CommandCall, isRealOption, reportUnsimulated, type ShellCommand } from '#linux/shell/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import { readDebArchive } from './archive.ts';
import { listFiles, searchFiles, verifyFiles } from './dpkgFiles.ts';
import { getAllInstalledPackages, getPackageTable, matchesPackagePattern } from './installed.ts';
import { installPackages } from './maintainerScripts.ts';
import { packageDescriptions } from './repositories.ts';

function selectPackages(call: CommandCall, patterns: readonly string[]): string[] {
  const names = Object.keys(getAllInstalledPackages(machineOf(call))).sort();
  return patterns.length === 0
    ? names
    : names.filter((name) => patterns.some((pattern) => matchesPackagePattern(pattern, name)));
}

/** Reports and returns the patterns that match no package. */
function reportUnmatchedPatterns(call: CommandCall, names: readonly string[], patterns: readonly string[]): string[] {
  const missing = patterns.filter((pattern) => !names.some((name) => matchesPackagePattern(pattern, name)));
  for (const pattern of missing) call.err.push(`dpkg-query: no packages found matching ${pattern}\n`);
  return missing;
}

function listPackages(call: CommandCall, patterns: readonly string[]): number {
  const packages = getAllInstalledPackages(machineOf(call));
  const names = selectPackages(call, patterns);
  const missing = reportUnmatchedPatterns(call, names, patterns);
  if (names.length === 0) return 1;

  const rows = names.map((name) => [
    name,
    packages[name]?.version ?? '',
    'amd64',
    getOwn(packageDescriptions, name) ?? '',
  ]);
  const widths = ['Name', 'Version', 'Architecture', 'Description'].map((title, i) =>
    Math.max(i < 2 ? 14 - i * 2 : 12, title.length, ...rows.map((row) => (row[i] as string).length)),
  );
  const line = (cells: readonly string[]): string =>
    cells.map((cell, i) => (i === 3 ? cell : cell.padEnd(widths[i] as number))).join(' ');
  call.out.push(`Desired=Unknown/Install/Remove/Purge/Hold
| Status=Not/Inst/Conf-files/Unpacked/halF-conf/Half-inst/trig-aWait/Trig-pend
|/ Err?=(none)/Reinst-required (Status,Err: uppercase=bad)
||/ ${line(['Name', 'Version', 'Architecture', 'Description'])}
+++-${widths.map((width) => '='.repeat(width)).join('-')}
${rows.map((row) => `${packages[row[0] as string]?.held ? 'hi' : 'ii'}  ${line(row)}\n`).join('')}`);

  return missing.length > 0 ? 1 : 0;
}

function selections(call: CommandCall, patterns: readonly string[]): number {
  const packages = getAllInstalledPackages(machineOf(call));
  const tabs = (name: string): string => '\t'.repeat(Math.max(1, 6 - Math.floor(name.length / 8)));
  call.out.push(
    selectPackages(call, patterns)
      .map((name) => `${name}${tabs(name)}${packages[name]?.held ? 'hold' : 'install'}\n`)
      .join(''),
  );
  return 0;
}

function status(call: CommandCall, names: readonly string[]): number {
  const packages = getAllInstalledPackages(machineOf(call));
  let code = 0;
  for (const name of names) {
    const own = getOwn(packages, name);
    if (own)
      call.out.push(
        `Package: ${name}\nStatus: ${own.held ? 'hold' : 'install'} ok installed\nArchitecture: amd64\nVersion: ${own.version}\nDescription: ${getOwn(packageDescriptions, name) ?? name}\n\n`,
      );
    else {
      call.err.push(`dpkg-query: package '${name}' is not installed and no information is available\n`);
      code = 1;
    }
  }
  return code;
}

const fail = ({ err }: CommandCall, text: string): number => {
  err.push(`dpkg: error: ${text}\n`);
  return 2;
};

function install(call: CommandCall, paths: readonly string[]): number {
  const { out, shell } = call;
  const machine = machineOf(call);
  if (machine.user !== 'root') return fail(call, 'requested operation requires superuser privilege');
  if (paths.length === 0) return fail(call, '--install needs at least one package archive file argument');
  const packages = getPackageTable(machine);
  for (const path of paths) {
    if (!machine.files.stat(shell.resolve(path)))
      return fail(call, `cannot access archive '${path}': No such file or directory`);
    const found = readDebArchive(call, path);
    if (!found) return fail(call, `'${path}' is not a Debian format archive`);
    const { name, version } = found;
    const old = packages[name]?.version;
    if (!old) out.push(`Selecting previously unselected package ${name}.\n`);
    out.push('(Reading database ... 31427 files and directories currently installed.)\n');
    out.push(
      `Preparing to unpack ${path} ...\nUnpacking ${name} (${version})${old ? ` over (${old})` : ''} ...\nSetting up ${name} (${version}) ...\n`,
    );
    installPackages(machine, [found]);
  }
  return 0;
}

function architecture({ out }: CommandCall): number {
  out.push('amd64\n');
  return 0;
}

const verbs: Readonly<Record<string, (call: CommandCall, words: readonly string[]) => number>> = {
  '-i': install,
  '--install': install,
  '-l': listPackages,
  '--list': listPackages,
  '--get-selections': selections,
  '-L': listFiles,
  '--listfiles': listFiles,
  '-S': searchFiles,
  '--search': searchFiles,
  '-V': verifyFiles,
  '--verify': verifyFiles,
  '--print-architecture': architecture,
  '-s': status,
  '--status': status,
};

const isRealDpkgOption = (call: CommandCall, word: string): boolean =>
  word.startsWith('-') && isRealOption(call, word.replace(/^(--(?:force|no-force|refuse))-.*/, '$1'));

// biome-ignore lint/correctness/useYield: implements a generator interface, but never waits
export const dpkg: ShellCommand = function* (call) {
  const [verb = '', ...words] = call.args;
  const handler = getOwn(verbs, verb);
  if (handler) return handler(call, words);
  if (isRealDpkgOption(call, verb)) return reportUnsimulated(call, verb);
  call.err.push(verb === '' ? 'dpkg: error: need an action option\n' : `dpkg: error: unknown option ${verb}\n`);
  return 2;
};

const defaultFormat = '${binary:Package}\\t${Version}\\n';

/** Implements `-W`, with an optional custom format after `-f`. */
function showPackages(call: CommandCall, words: readonly string[]): number {
  const packages = getAllInstalledPackages(machineOf(call));
  const flag = words.findIndex((word) => /^(-f|--showformat)/.test(word));
  const isApart = words[flag] === '-f';
  const format =
    flag < 0
      ? defaultFormat
      : isApart
        ? (words[flag + 1] ?? '')
        : (words[flag] as string).replace(/^(-f=?|--showformat=)/, '');
  const patterns = words.filter((_, i) => flag < 0 || (i !== flag && !(isApart && i === flag + 1)));
  const names = selectPackages(call, patterns);
  for (const name of names) {
    const { version = '', held = false } = packages[name] ?? {};
    const fields: Readonly<Record<string, string>> = {
      Package: name,
      'binary:Package': name,
      Version: version,
      Architecture: 'amd64',
      Status: `${held ? 'hold' : 'install'} ok installed`,
      'db:Status-Abbrev': `${held ? 'h' : 'i'}i `,
      'binary:Summary': getOwn(packageDescriptions, name) ?? name,
    };
    const ends: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r' };
    call.out.push(
      format.replace(/\$\{([^;}]+)(?:;[^}]*)?\}|\\(.)/g, (_, field?: string, escaped?: string) =>
        field === undefined ? (ends[escaped ?? ''] ?? escaped ?? '') : (fields[field] ?? ''),
      ),
    );
  }

  return reportUnmatchedPatterns(call, names, patterns).length > 0 ? 1 : 0;
}

export const dpkgQuery: ShellCommand = function* (call) {
  const showFlagIndex = call.args.findIndex((word) => word === '-W' || word === '--show');
  if (showFlagIndex >= 0)
    return showPackages(
      call,
      call.args.filter((_, i) => i !== showFlagIndex),
    );

  const [verb = '', ...words] = call.args;
  const handler = getOwn(verbs, verb);
  if (handler && verb !== '--get-selections' && handler !== verifyFiles) return handler(call, words);
  if (isRealDpkgOption(call, verb)) return reportUnsimulated(call, verb);

  call.err.push(
    verb === '' ? 'dpkg-query: error: need an action option\n' : `dpkg-query: error: unknown option ${verb}\n`,
  );

  return 2;
};
