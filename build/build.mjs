// Builds the distribution: a bundle for each program, their lazily loaded data, the labs, and optionally the clusters.
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import { appChunks, sharedChunks } from './chunks.mjs';
import { factsApart } from './facts.mjs';
import { inkAtOnce } from './ink.mjs';
import { notices } from './notices.mjs';
import { optional, packagesApart } from './packages.mjs';
import { writePrebuiltData } from './prebuilt.mjs';
import { reportProgress, runWithProgress } from './progress.mjs';
import { buildInChunks, formatChunkExports, loadChunkExports } from './splitBundle.mjs';

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const dist = join(root, 'dist');
// Build in a temporary directory and swap it in when complete, because the old build may be running.
const out = join(root, `dist.${process.pid}`);

// esbuild keeps nearly all that it allocates, so it collects garbage only near this limit.
process.env.GOGC ??= 'off';
process.env.GOMEMLIMIT ??= '768MiB';

const startedAt = new Date();
const buildId = `${startedAt.getTime()}-${Math.random()}`;

/** Packages that few kubectl commands need. */
const lazyPackages = [
  'yaml',
  'cli-table3',
  'cross-spawn',
  '@marcbachmann/cel-js',
  'diff',
  'marked',
  're2js',
  'smol-toml',
  'ws',
  '@exodus/bytes/encoding-lite.js',
  'unbash',
  'node:child_process',
  'node:crypto',
  'node:http',
  'node:https',
  'node:net',
  'node:timers/promises',
  'node:tls',
  'node:tty',
  'node:worker_threads',
  'node:zlib',
];

/** @satisfies {import('esbuild').BuildOptions} */
const common = {
  absWorkingDir: root,
  bundle: true,
  platform: 'node',
  target: 'node26',
  format: 'esm',
  minify: true,
  legalComments: 'none',
  logLevel: 'warning',
  define: {
    'process.env.NODE_ENV': '"production"',
    'process.env.DEV': '"false"',
    __BUILD_ID__: JSON.stringify(buildId),
    __BUILT_AT__: String(startedAt.getTime()),
    __VERSION__: JSON.stringify(JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).version),
  },
  alias: { 'react-devtools-core': join(root, 'build/devtools.mjs') },
};
const licenses = notices(root);
const plugins = [factsApart(root, out), inkAtOnce(root), licenses.plugin];
const options = { ...common, plugins: [...plugins, packagesApart(lazyPackages, out, [licenses.plugin])] };

/** CommonJS packages load Node's built-in modules with require, which ES modules lack. */
const modules = {
  banner: {
    js: "import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);",
  },
};

const allChunks = { ...sharedChunks, ...appChunks };
const generatorSource = 'src/app/cli/prebuild.ts';
/** The code that runs during the build: the generator, and the modules whose exports the chunks need. */
const buildBundle = join(out, 'build.js');

/** Writes `buildBundle`, and returns the files that determine the generator's behavior. */
async function bundleGenerator() {
  const contents = `${formatChunkExports(root, allChunks)}\nexport { prebuild } from './${generatorSource}';`;
  const { metafile } = await build({
    ...common,
    ...modules,
    plugins,
    minify: false,
    metafile: true,
    external: optional,
    stdin: { contents, resolveDir: root, loader: 'ts' },
    outfile: buildBundle,
  });
  const sources = new Set([generatorSource]);
  for (const source of sources)
    for (const { path } of metafile.inputs[source]?.imports ?? []) if (path.startsWith('src/')) sources.add(path);
  return [...sources, 'package-lock.json', 'build/build.mjs', 'build/facts.mjs', 'build/entries.mjs'];
}

/**
 * The generator has its own process, so that it runs while the programs are bundled.
 * @param {string[]} parts
 */
async function generate(parts) {
  const script = 'import(process.argv[1]).then(({ prebuild }) => prebuild(process.argv[2], process.argv.slice(3)))';
  const args = ['-e', script, pathToFileURL(buildBundle).href, out, ...parts];
  if ((await runWithProgress('building', process.execPath, args)) !== 0)
    throw new Error(`cannot generate the prebuilt data: ${parts.join(', ')}`);
}

async function bundlePrograms() {
  const exportsByPath = await loadChunkExports(root, allChunks, buildBundle);
  /**
   * @param {string} name
   * @param {import('./splitBundle.mjs').Chunks} later
   */
  const bundle = (name, later) =>
    buildInChunks({ root, out, name, entry: `src/app/cli/${name}.ts`, later, exportsByPath, options });
  await Promise.all([
    bundle('kubectl', sharedChunks),
    bundle('cka-lab', allChunks),
    // bin/start.js needs this module before it can load a program.
    build({
      ...common,
      format: 'cjs',
      entryPoints: ['src/app/system/buildCache.ts'],
      outfile: join(out, 'buildCache.cjs'),
    }),
  ]);
}

/** Removes directories left by interrupted builds. */
function removeLeftovers() {
  for (const name of readdirSync(root)) {
    const pid = /^dist\.(?:old\.)?(\d+)$/.exec(name)?.[1];
    if (pid && !isAlive(Number(pid))) rmSync(join(root, name), { recursive: true, force: true });
  }
}

/** @param {number} pid */
function isAlive(pid) {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return /** @type {NodeJS.ErrnoException} */ (error).code === 'EPERM';
  }
}

/**
 * prebuilt.mjs describes the options.
 * @param {{ reuse: import('./prebuilt.mjs').Reuse, hasAllClusters: boolean }} options
 */
export async function buildDistribution({ reuse, hasAllClusters }) {
  try {
    removeLeftovers();
    mkdirSync(out);
    reportProgress(`building the programs and the labs${hasAllClusters ? ', with all clusters' : ''}`);
    writeFileSync(join(out, 'id'), buildId);
    const programFiles = await bundleGenerator();
    const steps = /** @type {const} */ ([
      writePrebuiltData({ root, dist, out, reuse, hasAllClusters, programFiles, generate }),
      bundlePrograms(),
    ]);
    // After a failure, the other step must finish before its directory is removed.
    await Promise.allSettled(steps);
    const [record] = await Promise.all(steps);
    rmSync(buildBundle);
    licenses.write(join(out, 'LICENSES.txt'));
    writeFileSync(join(out, 'built'), JSON.stringify(record));
    // A source file that was saved during the build must count as newer than the build.
    utimesSync(join(out, 'built'), startedAt, startedAt);
    const old = `${dist}.old.${process.pid}`;
    if (existsSync(dist)) renameSync(dist, old);
    renameSync(out, dist);
    rmSync(old, { recursive: true, force: true });
    reportProgress(`the build is complete${record.isStale ? ', with clusters from an earlier build' : ''}`);
  } finally {
    rmSync(out, { recursive: true, force: true });
  }
}
