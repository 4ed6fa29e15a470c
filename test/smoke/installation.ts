// Installs a tarball globally for a user whose name has a space and Hangul, and who has no editor at first.

import { execFileSync, spawnSync } from 'node:child_process';
import { closeSync, mkdirSync, openSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { findOnPath } from '#app/system/programs.ts';
import { isInherited } from '../setup/environment.ts';

interface CommandResult {
  status: number | null;
  output: string;
}

export interface Installation {
  isWindows: boolean;
  home: string;
  env: NodeJS.ProcessEnv;
  /** The variables with which cka-lab finds vim. */
  vimVariables: NodeJS.ProcessEnv;
  /** Returns the program and the arguments that run `cka-lab`. */
  command(args: readonly string[]): [string, string[]];
  /** Converts a path that cka-lab has printed to one that this process can open. */
  toLocalPath(path: string): string;
  /** A file with a copy of what Node.js writes to the terminal, if the terminal garbles it. */
  outputCopy?: string;
  /** Runs `cka-lab` without a terminal. */
  run(args: readonly string[], input: string): CommandResult;
}

const userName = '홍 길동';
const installOptions = ['install', '--global', '--offline', '--no-audit', '--no-fund', '--loglevel=error'];

/** npm_execpath is npm's script, which needs no shell on Windows. */
export function runNpm(args: readonly string[]): string {
  const { npm_execpath: npm } = process.env;
  if (!npm) throw new Error('Run this test with `npm run smoke`.');
  return execFileSync(process.execPath, [npm, ...args], { encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] });
}

/** Windows ignores the case of a variable's name, so an override must replace every spelling. */
function createEnvironment(overrides: Record<string, string>): NodeJS.ProcessEnv {
  const replaced = Object.keys(overrides).map((name) => name.toUpperCase());
  const kept = Object.entries(process.env).filter(
    ([name]) => isInherited(name) && !replaced.includes(name.toUpperCase()),
  );
  return { ...Object.fromEntries(kept), TERM: 'xterm-256color', LC_ALL: 'C.UTF-8', TZ: 'UTC', ...overrides };
}

function createHome(root: string): string {
  const home = join(root, userName);
  mkdirSync(home);
  return home;
}

function withPipes(user: Omit<Installation, 'run' | 'toLocalPath'>): Installation {
  return {
    ...user,
    toLocalPath: (path) => path,
    run(args, input) {
      const options = { env: user.env, cwd: user.home, input, encoding: 'utf8' } as const;
      const { status, stdout, stderr, error } = spawnSync(...user.command(args), options);
      return { status, output: status === 0 ? stdout : String(error ?? stdout + stderr) };
    },
  };
}

export function installOnPosix(root: string, tarball: string, vimDirectory: string): Installation {
  const home = createHome(root);
  const bin = join(home, 'npm', 'bin');
  runNpm([...installOptions, '--prefix', dirname(bin), tarball]);
  symlinkSync(process.execPath, join(bin, 'node'));
  for (const name of ['env', 'cut', 'grep', 'ps']) symlinkSync(findOnPath(name, process.env) ?? name, join(bin, name));
  return withPipes({
    isWindows: false,
    home,
    env: createEnvironment({ HOME: home, CKA_LAB_HOME: join(home, 'data'), PATH: bin }),
    vimVariables: { PATH: [bin, vimDirectory].join(delimiter) },
    command: (args) => [join(bin, 'cka-lab'), [...args]],
  });
}

/** Every command goes through Windows PowerShell and npm's cka-lab.ps1. */
export function installOnWindows(root: string, tarball: string, vimDirectory: string): Installation {
  const home = createHome(root);
  const prefix = join(home, 'npm');
  runNpm([...installOptions, '--prefix', prefix, tarball]);
  const system = join(process.env.SystemRoot ?? 'C:\\Windows', 'System32');
  const powershell = join(system, 'WindowsPowerShell', 'v1.0', 'powershell.exe');
  const PATH = [prefix, dirname(process.execPath), system].join(delimiter);
  // The vim of Git for Windows would be found in the directories for programs.
  const directories = [
    'HOME',
    'USERPROFILE',
    'APPDATA',
    'LOCALAPPDATA',
    'ProgramFiles',
    'ProgramFiles(x86)',
    'ProgramW6432',
  ];
  return withPipes({
    isWindows: true,
    home,
    env: createEnvironment({
      ...Object.fromEntries(directories.map((name) => [name, home])),
      CKA_LAB_HOME: join(home, 'data'),
      PATH,
    }),
    vimVariables: { PATH: [PATH, vimDirectory].join(delimiter), TEMP: home },
    command(args) {
      const line = `${args.includes('-s') ? '$input | ' : ''}cka-lab ${args.join(' ')}; exit $LASTEXITCODE`;
      return [powershell, ['-NoProfile', '-ExecutionPolicy', 'Bypass', '-Command', line]];
    },
  });
}

/** `nodeDirectory` has node.exe and its npm. Wine has no PowerShell, so Node.js runs the installed script directly. */
export function installOnWine(
  root: string,
  tarball: string,
  vimDirectory: string,
  nodeDirectory: string,
): Installation {
  const home = createHome(root);
  const toWine = (path: string): string => `Z:${path.replaceAll('/', '\\')}`;
  const node = join(nodeDirectory, 'node.exe');
  const prefix = join(home, 'npm');
  const outputCopy = join(root, 'console');
  const env = createEnvironment({
    // Wine keeps its drives here.
    HOME: homedir(),
    WINEDEBUG: '-all',
    CKA_LAB_HOME: toWine(join(home, 'data')),
    NODE_OPTIONS: `--require "Z:${fileURLToPath(new URL('copyOutput.cjs', import.meta.url))}"`,
    SMOKE_OUTPUT: toWine(outputCopy),
  });
  // Node.js for Windows cannot open a Unix pipe, so the streams are files.
  const runNode = (args: readonly string[], input: string): CommandResult => {
    const inputFile = join(root, 'input');
    const outputFile = join(root, 'output');
    writeFileSync(inputFile, input);
    const stdin = openSync(inputFile, 'r');
    const stdout = openSync(outputFile, 'w');
    const { status, error } = spawnSync('wine', [node, ...args], { env, cwd: home, stdio: [stdin, stdout, stdout] });
    for (const descriptor of [stdin, stdout]) closeSync(descriptor);
    return { status, output: error?.message ?? readFileSync(outputFile, 'utf8') };
  };
  const npm = toWine(join(nodeDirectory, 'node_modules/npm/bin/npm-cli.js'));
  const { status, output } = runNode([npm, ...installOptions, '--prefix', toWine(prefix), toWine(tarball)], '');
  if (status !== 0) throw new Error(`npm failed under Wine: ${output}`);
  const script = toWine(join(prefix, 'node_modules/cka-lab/bin/cka-lab.js'));
  return {
    isWindows: true,
    home,
    env,
    outputCopy,
    vimVariables: { WINEPATH: toWine(vimDirectory) },
    // Wine's console has no title, which fails an assertion in Node.js.
    command: (args) => ['wine', [node, '--title=cka-lab', script, ...args]],
    run: (args, input) => runNode([script, ...args], input),
    toLocalPath: (path) => path.slice('Z:'.length).replaceAll('\\', '/'),
  };
}
