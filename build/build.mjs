// Builds the distribution: a bundle for each program, their lazily loaded data, an initial cluster for each profile,
// and the labs.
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
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { appChunks, sharedChunks } from './chunks.mjs';
import { factsApart } from './facts.mjs';
import { inkAtOnce } from './ink.mjs';
import { notices } from './notices.mjs';
import { optional, packagesApart } from './packages.mjs';
import { writePrebuiltData } from './prebuilt.mjs';
import { reportProgress } from './progress.mjs';
import { buildInChunks, loadChunkExports } from './splitBundle.mjs';

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const dist = join(root, 'dist');
// Build in a temporary directory and swap it in when complete, because the old build may be running.
const out = join(root, `dist.${process.pid}`);

/** Packages that few kubectl commands need. */
const lazyPackages = [
  'yaml',
  'cli-table3',
  'cross-spawn',
  '@marcbachmann/cel-js',
  'diff',
  'marked',
  're2js',
  'ts-fsrs',
  'unbash',
  'node:child_process',
  'node:crypto',
  'node:http',
  'node:https',
  'node:net',
  'node:tls',
  'node:tty',
  'node:worker_threads',
  'node:zlib',
];

const common = {
  absWorkingDir: root,
  bundle: true,
  platform: 'node',
  target: 'node20',
  format: 'esm',
  minify: true,
  legalComments: 'none',
  logLevel: 'warning',
  define: {
    'import.meta.dirname': '__folder',
    'process.env.NODE_ENV': '"production"',
    'process.env.DEV': '"false"',
    __BUILD_ID__: JSON.stringify(`${Date.now()}-${Math.random()}`),
    __VERSION__: JSON.stringify(JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).version),
  },
  alias: { 'react-devtools-core': join(root, 'build/devtools.mjs') },
};
const licenses = notices(root);
const plugins = [factsApart(root, out), inkAtOnce(root), licenses.plugin];
const options = { ...common, plugins: [...plugins, packagesApart(lazyPackages, out, [licenses.plugin])] };

/**
 * CommonJS packages load Node's built-in modules with require, which ES modules lack. The oldest supported Node also
 * lacks import.meta.dirname.
 */
const modules = {
  banner: {
    js: "import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url); const __folder = require('node:path').dirname(require('node:url').fileURLToPath(import.meta.url));",
  },
};

async function bundlePrograms() {
  const allChunks = { ...sharedChunks, ...appChunks };
  const exportsByPath = await loadChunkExports({ root, out, chunks: allChunks, options, ...modules });
  const bundle = (name, later) =>
    buildInChunks({ root, out, name, entry: `src/app/cli/${name}.ts`, later, exportsByPath, options });
  await Promise.all([bundle('kubectl', sharedChunks), bundle('cka-lab', allChunks)]);
}

/** Bundles the program that generates the prebuilt data, and returns the files that determine its behavior. */
async function bundleGenerator(outfile) {
  const { metafile } = await build({
    ...common,
    ...modules,
    plugins,
    metafile: true,
    external: optional,
    entryPoints: ['src/app/cli/prebuild.ts'],
    outfile,
  });
  const sources = Object.keys(metafile.inputs).filter((path) => path.startsWith('src/'));
  return [...sources, 'package-lock.json', 'build/build.mjs', 'build/facts.mjs', 'build/entries.mjs'];
}

/** Removes directories left by interrupted builds. */
function removeLeftovers() {
  for (const name of readdirSync(root)) {
    const pid = /^dist\.(?:old\.)?(\d+)$/.exec(name)?.[1];
    if (pid && !isAlive(Number(pid))) rmSync(join(root, name), { recursive: true, force: true });
  }
}

function isAlive(pid) {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return error.code === 'EPERM';
  }
}

/** `reuse` selects the prebuilt data to copy from the previous build (see prebuilt.mjs). */
export async function buildDistribution(reuse) {
  const startedAt = new Date();
  try {
    removeLeftovers();
    mkdirSync(out);
    reportProgress('building, step 1 of 2: bundling the programs');
    await bundlePrograms();
    reportProgress('building, step 2 of 2: preparing the clusters and labs');
    const record = await writePrebuiltData({ root, dist, out, reuse, bundleGenerator });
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
