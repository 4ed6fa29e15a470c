// npm run test-installs [-- NODE...]: tests the lab in minimal environments, each with a fresh clone of the committed code.
// NODE is a binary or an installation directory and defaults to the running Node. The first NODE is tested under every
// condition and also installs from git; the others (all, with --bare) only in the most minimal environment.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, statSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const work = mkdtempSync(join(tmpdir(), 'cka-lab machines '));

/** The only programs on the PATH other than Node and npm: git, and the tools that npm and git require. */
const tools = ['git', 'sh', 'env', 'basename', 'sed', 'uname'];

/** Every environment has no compiler, no Python, no headers, and an empty HOME. */
const conditions = {
  'nothing but Node, npm and git': {},
  'NODE_ENV=production': { env: { NODE_ENV: 'production' } },
  'install scripts blocked': { env: { npm_config_ignore_scripts: 'true' } },
  'npm without what is optional': { env: { npm_config_omit: 'optional' } },
  'a checkout as Git for Windows makes it': { clone: ['-c', 'core.autocrlf=true'] },
  'the same, with non-ASCII paths behind a symbolic link': { clone: ['-c', 'core.autocrlf=true'], linkTo: 'Zoë 研究' },
};

const found = (name) =>
  (process.env.PATH ?? '')
    .split(delimiter)
    .map((folder) => join(folder, name))
    .find(existsSync);

/** Creates a directory of symlinks to use as the PATH, with the npm that ships with this Node. */
function pathFor(node, place) {
  mkdirSync(place);
  const bin = dirname(node);
  for (const tool of tools) if (found(tool)) symlinkSync(found(tool), join(place, tool));
  for (const [name, path] of [
    ['node', node],
    ['npm', join(bin, 'npm')],
    ['npx', join(bin, 'npx')],
  ])
    symlinkSync(path, join(place, name));
  return place;
}

/** Inherit the network settings of this machine, but no other npm configuration. */
const isTheirs = (name) =>
  !/^(?:NODE_ENV|CKA_LAB_.*|npm_(?!config_(?:registry|proxy|https_proxy|noproxy|cafile)$).*)$/i.test(name);
const inherited = Object.fromEntries(Object.entries(process.env).filter(([name]) => isTheirs(name)));

let failures = 0;

/** Runs a command line in a shell and prints whether it succeeded. `shows` must match its output. */
function type(line, { cwd, env, shows, fails = false }) {
  const began = Date.now();
  const done = spawnSync(line, { cwd, env, shell: true, encoding: 'utf8', timeout: 3600_000, maxBuffer: 1 << 28 });
  const output = `${done.stdout}${done.stderr}`;
  const isGood = (done.status === 0) !== fails && shows.test(output);
  console.log(`  ${isGood ? 'ok    ' : 'FAILED'} ${line}  (${Math.round((Date.now() - began) / 1000)} s)`);
  if (!isGood) console.log(`${output.split('\n').slice(-30).join('\n')}\nended with ${done.status ?? done.signal}`);
  if (!isGood) failures += 1;
}

function clone(name, words = []) {
  const folder = join(work, name);
  const done = spawnSync('git', ['clone', '-q', ...words, root, folder], { stdio: 'inherit' });
  if (done.status !== 0) throw new Error('git could not clone');
  return folder;
}

const played = /100 of 100 points/;

/** Tests a clone through to a first graded lab, plus kubectl and some of the checks. */
function tryClone(folder, env) {
  type('npm start -- demo', { cwd: folder, env, shows: played });
  type('node bin/kubectl.js get nodes', { cwd: folder, env, shows: /controlplane +Ready/ });
  const program = JSON.stringify(join(folder, 'bin', 'cka-lab.js'));
  type(`node ${program} ssh node01 hostname`, { cwd: work, env, shows: /^node01$/m });
  type('npm run types && npm run lint', { cwd: folder, env, shows: /No fixes applied/ });
  type('npm test -- test/tidy.test.ts test/clients/kubectl/windows.test.ts', { cwd: folder, env, shows: / 0 failed/ });
}

/** Runs `npm install -g` into a separate prefix, then runs the installed command. */
function tryGlobalInstall(name, source, { cwd, env }) {
  const prefix = join(work, name);
  const withPrefix = { ...env, npm_config_prefix: prefix, PATH: `${join(prefix, 'bin')}${delimiter}${env.PATH}` };
  type(`npm install -g ${source}`, { cwd, env: withPrefix, shows: /(added|changed) 1 package/ });
  type('cka-lab demo', { cwd: work, env: withPrefix, shows: played });
}

/** Tests installation as users do it: from a tarball and from the repository URL. */
function tryPackage(folder, env, fromGit) {
  type('npm pack', { cwd: folder, env, shows: /\.tgz/ });
  const tarball = readdirSync(folder).find((name) => name.endsWith('.tgz'));
  const address = `git+file://${encodeURI(folder)}`;
  const install = (name, words) => {
    const cwd = join(folder, '..', name);
    mkdirSync(cwd);
    type(`npm install --prefix . ${words}`, { cwd, env, shows: /added 1 package/ });
    return { cwd, env };
  };
  const run = 'node_modules/.bin/cka-lab demo';
  type(run, { ...install('from the tarball', JSON.stringify(join(folder, tarball ?? 'no tarball'))), shows: played });
  if (!fromGit) return;
  tryGlobalInstall('global from the tarball', JSON.stringify(join(folder, tarball ?? 'no tarball')), {
    cwd: dirname(folder),
    env,
  });
  tryGlobalInstall('global from git', `--allow-git=root ${address}`, { cwd: dirname(folder), env });
  tryGlobalInstall('global from a clone', '.', { cwd: clone('fresh clone'), env });
  type(run, { ...install('from git', `--allow-git=root ${address}`), shows: played });
  type(run, {
    ...install('from git without scripts', `--allow-git=root --ignore-scripts ${address}`),
    shows: /^cka-lab is not built yet\. .*reinstall with .*$/m,
    fails: true,
  });
}

const words = process.argv.slice(2);
const named = words.filter((word) => word !== '--bare');
for (const [i, name] of (named.length > 0 ? named : [process.execPath]).entries()) {
  const node = statSync(name).isDirectory() ? join(name, 'bin', 'node') : name;
  const isWhole = i === 0 && !words.includes('--bare');
  const path = pathFor(node, join(work, `bin ${i}`));
  console.log(`\nNode ${spawnSync(node, ['-p', 'process.versions.node'], { encoding: 'utf8' }).stdout.trim()}`);
  for (const [condition, { env: more, clone: how, linkTo }] of Object.entries(conditions).slice(
    0,
    isWhole ? undefined : 1,
  )) {
    console.log(` ${condition}`);
    const name = `${i} ${condition}${linkTo ? ` ${linkTo}` : ''}`;
    const place = join(work, name);
    if (linkTo) {
      mkdirSync(join(work, linkTo));
      symlinkSync(join(work, linkTo), place, 'junction');
    }
    mkdirSync(join(place, 'home'), { recursive: true });
    // Share the npm cache between environments, because downloading is not under test.
    const env = { ...inherited, PATH: path, HOME: join(place, 'home'), npm_config_cache: join(work, 'cache'), ...more };
    const folder = clone(join(name, 'clone'), how);
    tryClone(folder, env);
    if (!more && !how) tryPackage(folder, env, isWhole);
    rmSync(place, { recursive: true, force: true });
  }
}
rmSync(work, { recursive: true, force: true });
console.log(failures === 0 ? '\nall of it works' : `\n${failures} failed`);
process.exitCode = failures === 0 ? 0 : 1;
