// npm run test-installs [-- --readme]: tests fresh clones of the committed code in minimal environments. It runs the
// README's install commands with several versions of npm and, without --readme, a clone under every condition.
import { spawnSync } from 'node:child_process';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, delimiter, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

type Environment = NodeJS.ProcessEnv;

interface CommandContext {
  cwd: string;
  env: Environment;
}

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const work = mkdtempSync(join(tmpdir(), 'cka-lab machines '));

/** The only programs on the PATH other than Node and npm: git, and the tools that npm and git require. */
const tools = ['git', 'sh', 'env', 'basename', 'sed', 'uname', 'dirname'];

/** The latest npm, and the one that comes with Node. */
const npmSpecs = ['npm', 'npm@11'];

/** Every environment has no compiler, no Python, no headers, and an empty HOME. */
const conditions: Record<string, { env?: Environment; clone?: string[]; linkTo?: string }> = {
  'nothing but Node, npm and git': {},
  'NODE_ENV=production': { env: { NODE_ENV: 'production' } },
  'install scripts blocked': { env: { npm_config_ignore_scripts: 'true' } },
  'npm without what is optional': { env: { npm_config_omit: 'optional' } },
  'a checkout as Git for Windows makes it': { clone: ['-c', 'core.autocrlf=true'] },
  'the same, with non-ASCII paths behind a symbolic link': { clone: ['-c', 'core.autocrlf=true'], linkTo: 'Zoë 研究' },
};

const found = (name: string): string | undefined =>
  (process.env.PATH ?? '')
    .split(delimiter)
    .map((folder) => join(folder, name))
    .find(existsSync);

/** Creates a directory of symlinks to use as the PATH, with the npm that ships with this Node. */
function pathFor(node: string, place: string): string {
  mkdirSync(place);
  const bin = dirname(node);
  for (const tool of tools) if (found(tool)) symlinkSync(found(tool)!, join(place, tool));
  for (const [name, path] of [
    ['node', node],
    ['npm', join(bin, 'npm')],
    ['npx', join(bin, 'npx')],
  ] as const)
    symlinkSync(path, join(place, name));
  return place;
}

/** Inherit the network settings of this machine, but no other npm configuration. */
const isTheirs = (name: string): boolean =>
  !/^(?:NODE_ENV|CKA_LAB_.*|npm_(?!config_(?:registry|proxy|https_proxy|noproxy|cafile)$).*)$/i.test(name);
const inherited = Object.fromEntries(Object.entries(process.env).filter(([name]) => isTheirs(name)));

let failures = 0;

/** Runs a command line in a shell and prints whether it succeeded. Returns its output, which `shows` must match. */
function type(
  line: string,
  { cwd, env, shows, fails = false }: CommandContext & { shows: RegExp; fails?: boolean },
): string {
  const began = Date.now();
  const done = spawnSync(line, { cwd, env, shell: true, encoding: 'utf8', timeout: 3600_000, maxBuffer: 1 << 28 });
  const output = `${done.stdout}${done.stderr}`;
  const isGood = (done.status === 0) !== fails && shows.test(output);
  console.log(`  ${isGood ? 'ok    ' : 'FAILED'} ${line}  (${Math.round((Date.now() - began) / 1000)} s)`);
  if (!isGood) console.log(`${output.split('\n').slice(-30).join('\n')}\nended with ${done.status ?? done.signal}`);
  if (!isGood) failures += 1;
  return output;
}

function clone(name: string, words: string[] = []): string {
  const folder = join(work, name);
  const done = spawnSync('git', ['clone', '-q', ...words, root, folder], { stdio: 'inherit' });
  if (done.status !== 0) throw new Error('git could not clone');
  return folder;
}

const played = /100 of 100 points/;

function verify(description: string, isGood: boolean): void {
  console.log(`  ${isGood ? 'ok    ' : 'FAILED'} ${description}`);
  if (!isGood) failures += 1;
}

function countClusters(installation: string): number {
  const directory = join(installation, 'dist', 'profiles');
  return existsSync(directory) ? readdirSync(directory).length : 0;
}

/** Tests a clone through to a first graded lab, plus kubectl and some of the checks. */
function tryClone(folder: string, env: Environment): void {
  type('npm start -- --first-screen', { cwd: folder, env, shows: /^(?!.*npm warn).*the build is complete/is });
  verify('the first start installs no test tools', !existsSync(join(folder, 'node_modules', 'vitest')));
  verify('the first start creates no cluster', countClusters(folder) === 0);
  type('npm start -- demo', { cwd: folder, env, shows: played });
  type('node bin/kubectl.js get nodes', { cwd: folder, env, shows: /controlplane +Ready/ });
  const program = JSON.stringify(join(folder, 'bin', 'cka-lab.js'));
  type(`node ${program} ssh node01 hostname`, { cwd: work, env, shows: /^node01$/m });
  type('npm test -- test/tidy.test.ts test/clients/kubectl/windows.test.ts', {
    cwd: folder,
    env,
    shows: /Test Files.*2 passed/,
  });
  type('npm run check', { cwd: folder, env, shows: /No fixes applied/ });
}

const installSections = { 'README.md': 'Run, test and install', 'docs/install.md': 'Other ways to install' };

/** The install commands of the README and the guide, without their comments. */
function readInstallCommands(folder: string): string[] {
  return Object.entries(installSections).flatMap(([path, title]) => {
    const section = readFileSync(join(folder, path), 'utf8')
      .split(/^## /m)
      .find((text) => text.split(/\r?\n/, 1)[0] === title);
    if (section === undefined) throw new Error(`${path} has no section "${title}"`);
    const commands = [...section.matchAll(/^ {4}((?:npx|npm install) .*?)(?: +#.*)?$/gm)];
    if (commands.length === 0) throw new Error(`${path} has no install command in "${title}"`);
    return commands.map(([, command = '']) => command);
  });
}

/** Starts a generated task with `command`, and solves it with the command that the program suggests. */
function solveTask(command: string, place: CommandContext): void {
  const output = type(`${command} start gen-rbac-1-1`, { ...place, shows: /`.+ check`/ });
  const suggested = /`([^`]+) check`/.exec(output)?.[1] ?? command;
  type(
    `${suggested} solution --script >solution.sh && ${suggested} ssh base bash -s <solution.sh && ${suggested} check`,
    {
      ...place,
      shows: played,
    },
  );
}

/** Installs a package manager, and returns the environment that has it first on the PATH. */
function withPackageManager(spec: string, env: Environment): Environment {
  const prefix = join(work, `prefix of ${spec}`);
  type(`npm install -g ${spec}`, { cwd: work, env: { ...env, npm_config_prefix: prefix }, shows: /added \d+ package/ });
  return { ...env, PATH: `${join(prefix, 'bin')}${delimiter}${env.PATH}` };
}

/** Returns a directory outside the clone that has only the tarball, and an environment with a new home and prefix. */
function createUser(tarball: string, env: Environment): CommandContext {
  const cwd = mkdtempSync(join(work, 'user '));
  copyFileSync(tarball, join(cwd, basename(tarball)));
  const PATH = `${join(cwd, 'bin')}${delimiter}${env.PATH}`;
  return { cwd, env: { ...env, HOME: cwd, PATH, npm_config_prefix: cwd } };
}

function pack(folder: string, env: Environment): string {
  type('npm pack', { cwd: folder, env, shows: /\.tgz/ });
  type('git status --porcelain', { cwd: folder, env, shows: /^$/ });
  const name = readdirSync(folder).find((each) => each.endsWith('.tgz'));
  if (name === undefined) throw new Error('npm pack created no tarball');
  return join(folder, name);
}

/** A global installation from Git extracts the dependencies and builds at the same time. */
function tryBusyGitInstall(command: string, user: CommandContext): void {
  const preload = JSON.stringify(join(root, 'scripts', 'slowGlobalDirectory.cjs'));
  const env = { ...user.env, NODE_OPTIONS: `--require ${preload}` };
  console.log(' with a slow disk');
  type(command, { ...user, env, shows: /(added|changed) \d+ package/ });
  solveTask('cka-lab', user);
  rmSync(user.cwd, { recursive: true, force: true });
}

/** Runs the install commands as the README and the guide print them. */
function tryReadme(base: Environment): void {
  const folder = clone('readme');
  const commit = spawnSync('git', ['rev-parse', 'HEAD'], { cwd: folder, encoding: 'utf8' }).stdout.trim();
  const tested = new Set();
  for (const spec of npmSpecs) {
    const env = withPackageManager(spec, base);
    const [version] = type('npm --version', { cwd: work, env, shows: /^\d/ }).split('\n');
    console.log(` the README with npm ${version}${tested.has(version) ? ' was already tested' : ''}`);
    if (tested.has(version)) continue;
    tested.add(version);
    const tarball = pack(folder, env);
    if (spec === 'npm')
      solveTask(`pnpm dlx ./${basename(tarball)}`, createUser(tarball, withPackageManager('pnpm@latest', env)));
    for (const command of readInstallCommands(folder)) {
      const user = createUser(tarball, env);
      const isInstall = !command.startsWith('npx ');
      if (isInstall) {
        // Only a build from Git may mention an install script, or install dependencies.
        const isFromGit = command.includes('URL');
        const shows = isFromGit ? /(added|changed) \d+ package/ : /^(?!.*prepare).*added 1 package/s;
        const line = command.replace('URL', `file://${encodeURI(folder)}`);
        if (isFromGit) tryBusyGitInstall(line, createUser(tarball, env));
        type(line, { ...user, shows });
        type('cka-lab version --json', { ...user, shows: new RegExp(commit) });
        const clusters = countClusters(join(user.cwd, 'lib', 'node_modules', 'cka-lab'));
        verify(
          `it has ${isFromGit ? 'no' : 'all'} clusters`,
          isFromGit ? clusters === 0 : clusters > 0 && clusters === countClusters(folder),
        );
      }
      solveTask(isInstall ? 'cka-lab' : command, user);
      rmSync(user.cwd, { recursive: true, force: true });
    }
  }
}

/** Tests installation into a project: from a tarball and from the repository URL. */
function tryPackage(folder: string, env: Environment): void {
  const tarball = pack(folder, env);
  const address = `git+file://${encodeURI(folder)}`;
  const install = (name: string, words: string): CommandContext => {
    const cwd = join(folder, '..', name);
    mkdirSync(cwd);
    type(`npm install --prefix . ${words}`, {
      cwd,
      env,
      shows: words.includes(address) ? /added \d+ packages/ : /added 1 package/,
    });
    return { cwd, env };
  };
  const run = 'node_modules/.bin/cka-lab demo';
  type(run, { ...install('from the tarball', JSON.stringify(tarball)), shows: played });
  type(run, { ...install('from git', `--allow-git=root ${address}`), shows: played });
  type(run, {
    ...install('from git without scripts', `--allow-git=root --ignore-scripts ${address}`),
    shows: /^cka-lab is not built yet\. .*reinstall with .*$/m,
    fails: true,
  });
}

// Share the npm cache between environments, because downloading is not under test.
const PATH = pathFor(process.execPath, join(work, 'bin'));
const shared = { ...inherited, PATH, HOME: work, npm_config_cache: join(work, 'cache') };
tryReadme(shared);

const tested: typeof conditions = process.argv.includes('--readme') ? {} : conditions;
for (const [condition, { env: more, clone: how, linkTo }] of Object.entries(tested)) {
  console.log(` ${condition}`);
  const name = `${condition}${linkTo ? ` ${linkTo}` : ''}`;
  const place = join(work, name);
  if (linkTo) {
    mkdirSync(join(work, linkTo));
    symlinkSync(join(work, linkTo), place, 'junction');
  }
  mkdirSync(join(place, 'home'), { recursive: true });
  const env = { ...shared, HOME: join(place, 'home'), ...more };
  const folder = clone(join(name, 'clone'), how);
  tryClone(folder, env);
  if (!more && !how) tryPackage(folder, env);
  rmSync(place, { recursive: true, force: true });
}
rmSync(work, { recursive: true, force: true });
console.log(failures === 0 ? '\nall of it works' : `\n${failures} failed`);
process.exitCode = failures === 0 ? 0 : 1;
