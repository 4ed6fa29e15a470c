// Clusters that are simulated once and then stored, so that a new cluster is ready at once. A tarball has those of the
// default and later releases, and any other is created on first use.
// That needs no lock: every process computes the same cluster, and a file is
// renamed into place when it is complete.

import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib';
import { Cluster, type ClusterOptions, type ClusterState } from '#cluster/index.ts';
import { timeShiftSavedCluster } from '#cluster/timeShift.ts';
import { ignoreErrors } from '#lib/errors.ts';
import { runCancelable } from '#lib/sim/index.ts';
import type { Release } from '#releases/index.ts';
import { writeFileAtomically } from '../store/atomicWrite.ts';
import { packCluster, unpackCluster } from '../store/pack.ts';
import { buildCacheDirectory, createBuildCache } from '../system/buildCache.ts';
import { reportClusterCreation } from '../system/report.ts';

export interface ClusterRecipe {
  key: string;
  /** The result must depend only on the key and the time. */
  create(now: number): ClusterState;
}

export const describeProfileCluster = (profile: ClusterOptions['profile'], release: Release): ClusterRecipe => ({
  key: `${profile}-${release.name}`,
  create: (now) => Cluster.settled({ profile, release, now }),
});

/** The directory is next to the built scripts. */
const packagedFileOf = (key: string): string => fileURLToPath(new URL(`./profiles/${key}.json.br`, import.meta.url));

const userFileOf = (key: string): string => join(buildCacheDirectory(), `${key}.json.br`);

/** Brotli's parameter IDs. The build loads node:zlib on first use, which leaves out its `constants`. */
const quality = 1;
const windowBits = 2;

function writeLines(file: string, lines: readonly string[]): void {
  mkdirSync(dirname(file), { recursive: true });
  const bytes = brotliCompressSync(lines.join('\n'), { params: { [quality]: 5, [windowBits]: 24 } });
  writeFileAtomically(file, bytes, { mode: 0o644 });
}

const readLines = (file: string): string[] | undefined =>
  ignoreErrors(() => brotliDecompressSync(readFileSync(file)).toString().split('\n'));

const creationTime = typeof __BUILT_AT__ === 'undefined' ? Date.UTC(2027, 0, 1) : __BUILT_AT__;

const createLines = ({ create }: ClusterRecipe): readonly string[] =>
  packCluster(runCancelable(() => create(creationTime)));

/** For the build, which must fail if the file cannot be written. */
export function addPackagedCluster(recipe: ClusterRecipe): void {
  const file = packagedFileOf(recipe.key);
  if (!existsSync(file)) writeLines(file, createLines(recipe));
}

function storeLines(key: string, lines: readonly string[]): void {
  // An update can replace the installation while this program runs.
  if (readFileSync(new URL('./id', import.meta.url), 'utf8') !== __BUILD_ID__) return;
  try {
    writeLines(packagedFileOf(key), lines);
  } catch {
    createBuildCache();
    writeLines(userFileOf(key), lines);
  }
}

/** When running from source, nothing identifies the program that a file belongs to, so clusters stay in memory. */
const linesInMemory = new Map<string, readonly string[]>();

function readOrCreateLines(recipe: ClusterRecipe): readonly string[] {
  if (typeof __BUILD_ID__ === 'undefined') {
    return linesInMemory.getOrInsertComputed(recipe.key, () => createLines(recipe));
  }

  const stored = readLines(packagedFileOf(recipe.key)) ?? readLines(userFileOf(recipe.key));
  if (stored) return stored;
  return reportClusterCreation(() => {
    const lines = createLines(recipe);
    ignoreErrors(() => storeLines(recipe.key, lines));
    return lines;
  });
}

/** Creates a cluster ahead of its first use. */
export function ensurePrebuiltCluster(recipe: ClusterRecipe): void {
  if (typeof __BUILD_ID__ !== 'undefined' && !existsSync(packagedFileOf(recipe.key))) readOrCreateLines(recipe);
}

/** Loads a cluster with its timestamps shifted. `chooseNow` maps the time of the stored cluster to the new time. */
export function loadPrebuiltCluster(recipe: ClusterRecipe, chooseNow: (builtAt: number) => number): ClusterState {
  const lines = readOrCreateLines(recipe);
  const built = unpackCluster(lines);
  return unpackCluster(timeShiftSavedCluster(lines, built, chooseNow(built.sim.now)));
}
