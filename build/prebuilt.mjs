// The prebuilt data in dist/: clusters and parsed content. Generating it is slow, so each part is copied from
// the previous build unless its inputs have changed.
import { createHash } from 'node:crypto';
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';

/** The parts that src/app/cli/prebuild.ts generates, with their files and their inputs other than the program. */
const parts = {
  profiles: { files: /^profiles\/(?!application-).*\.br$/, inputs: ['src/releases', 'src/cluster/profiles/names.ts'] },
  applications: { files: /^profiles\/application-.*\.br$/, inputs: ['src/releases', 'labs/incidents/applications'] },
  content: {
    files: /^[^/]+\.json$/,
    inputs: ['labs', 'locales', 'src/practice/labs', 'src/practice/families', 'src/app/content'],
  },
};

/** The rule of src/practice/labs/scenarios/sourceFiles.ts, which a build script cannot import. */
const strayName = /^[.#]|~$|\.(?:bak|orig|rej|swp|tmp)$|^(?:__MACOSX|Thumbs\.db|desktop\.ini|Icon\r)$/i;

function isStrayPath(path) {
  const decisive = path.split('/').find((name) => name === 'files' || strayName.test(name));
  return decisive !== undefined && decisive !== 'files';
}

/** Returns the file, or all files in the directory, relative to `root`. */
const listFiles = (root, path) =>
  statSync(join(root, path)).isDirectory()
    ? readdirSync(join(root, path))
        .map((name) => (path ? `${path}/${name}` : name))
        .flatMap((child) => (isStrayPath(child) ? [] : listFiles(root, child)))
    : [path];

function hashFiles(root, paths) {
  const hash = createHash('sha256');
  for (const file of paths.flatMap((path) => listFiles(root, path)).sort())
    hash.update(`\0${file}\0`).update(readFileSync(join(root, file)));
  return hash.digest('hex');
}

/** Returns what `writePrebuiltData` recorded about the build in a directory, if there is one. */
export function readBuildRecord(dist) {
  const text = existsSync(join(dist, 'built')) ? readFileSync(join(dist, 'built'), 'utf8') : '';
  return text === '' ? undefined : JSON.parse(text);
}

/**
 * Fills `out` and returns the record to save with the build. `reuse` selects the parts to copy from `dist`: 'none',
 * 'current' for those whose inputs and generator are unchanged, or 'stale' to disregard changes to the generator.
 * Without `hasAllClusters`, the programs create the missing clusters on first use.
 */
export async function writePrebuiltData({ root, dist, out, reuse, hasAllClusters, programFiles, generate }) {
  const previous = reuse === 'none' ? undefined : readBuildRecord(dist);
  const programHash = hashFiles(root, programFiles);
  const isCurrent = previous?.isStale === false && previous.programHash === programHash;
  const reusableFiles = previous && (isCurrent || reuse === 'stale') ? listFiles(dist, '') : [];
  const inputHashes = {};
  const missing = [];
  let isStale = false;
  mkdirSync(join(out, 'profiles'));
  for (const [name, part] of Object.entries(parts)) {
    inputHashes[name] = hashFiles(root, part.inputs);
    const isUnchanged = inputHashes[name] === previous?.inputHashes?.[name];
    const files = isUnchanged ? reusableFiles.filter((file) => part.files.test(file)) : [];
    for (const file of files) copyFileSync(join(dist, file), join(out, file));
    isStale ||= !isCurrent && files.length > 0;
    // The previous build may have only some of the clusters. The generator skips those.
    if (name === 'content' ? files.length === 0 : hasAllClusters) missing.push(name);
  }
  if (missing.length > 0) await generate(missing);
  return { isStale, hasAllClusters, inputHashes, programHash };
}
