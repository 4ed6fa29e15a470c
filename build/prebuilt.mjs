// The prebuilt data in dist/: clusters and parsed content. Generating it is most of a build, so each part is copied from
// the previous build unless its inputs have changed.
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';

/** The parts that src/app/cli/prebuild.ts generates, with their files and their inputs other than the program. */
const parts = {
  profiles: { files: /^profiles\/(?!application-)/, inputs: ['src/releases', 'src/cluster/profiles/names.ts'] },
  applications: { files: /^profiles\/application-/, inputs: ['src/releases', 'labs/incidents/applications'] },
  content: { files: /^[^/]+\.json$/, inputs: ['labs', 'locales', 'src/practice/labs', 'src/app/content'] },
};

/** The rule of src/practice/scenarios/sourceFiles.ts, which a build script cannot import. */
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

/** An unchanged list of files cannot have gained an import, so the previous build's list is enough to detect a change. */
const isProgramUnchanged = (root, { programFiles, programHash }) =>
  programFiles.every((file) => existsSync(join(root, file))) && hashFiles(root, programFiles) === programHash;

/**
 * Fills `out` and returns the record to save with the build. `reuse` selects the parts to copy from `dist`: 'none',
 * 'current' for those whose inputs and generator are unchanged, or 'stale' to disregard changes to the generator.
 */
export async function writePrebuiltData({ root, dist, out, reuse, bundleGenerator }) {
  const previous = reuse === 'none' ? undefined : readBuildRecord(dist);
  const isCurrent =
    previous?.isStale === false && previous.programFiles !== undefined && isProgramUnchanged(root, previous);
  const reusableFiles = previous && (isCurrent || reuse === 'stale') ? listFiles(dist, '') : [];
  const inputHashes = {};
  const missing = [];
  mkdirSync(join(out, 'profiles'));
  for (const [name, part] of Object.entries(parts)) {
    inputHashes[name] = hashFiles(root, part.inputs);
    const isUnchanged = inputHashes[name] === previous?.inputHashes?.[name];
    const files = isUnchanged ? reusableFiles.filter((file) => part.files.test(file)) : [];
    for (const file of files) copyFileSync(join(dist, file), join(out, file));
    if (files.length === 0) missing.push(name);
  }
  const isStale = !isCurrent && missing.length < Object.keys(parts).length;
  if (missing.length === 0) return { ...previous, isStale };
  const script = join(out, 'prebuild.js');
  const programFiles = await bundleGenerator(script);
  const programHash = hashFiles(root, programFiles);
  if (spawnSync(process.execPath, [script, out, ...missing], { stdio: 'inherit' }).status !== 0)
    throw new Error('cannot generate the prebuilt clusters');
  rmSync(script);
  return { isStale, inputHashes, programFiles, programHash };
}
