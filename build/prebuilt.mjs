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

/** Returns the file, or all files in the directory, relative to `root`. */
const listFiles = (root, path) =>
  statSync(join(root, path)).isDirectory()
    ? readdirSync(join(root, path)).flatMap((name) => listFiles(root, path ? `${path}/${name}` : name))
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
 * Fills `out` by running its prebuild.js, which was bundled from `programFiles`, and returns the record to save with the
 * build. `reuse` selects the parts to copy from `dist`: 'none', 'current' for those whose inputs and program are
 * unchanged, or 'stale' to disregard changes to the program.
 */
export function writePrebuiltData({ root, dist, out, programFiles, reuse }) {
  const previous = reuse === 'none' ? undefined : readBuildRecord(dist);
  const previousFiles = previous ? listFiles(dist, '') : [];
  const program = hashFiles(root, programFiles);
  const record = { isStale: false, parts: {} };
  const missing = [];
  mkdirSync(join(out, 'profiles'));
  for (const [name, part] of Object.entries(parts)) {
    const inputs = hashFiles(root, part.inputs);
    const files = previousFiles.filter((file) => part.files.test(file));
    const old = previous?.parts[name];
    if (files.length > 0 && old?.inputs === inputs && (old.program === program || reuse === 'stale')) {
      for (const file of files) copyFileSync(join(dist, file), join(out, file));
      record.parts[name] = old;
      record.isStale ||= old.program !== program;
    } else {
      missing.push(name);
      // Applications are deployed on the profiles' clusters, so they are stale if those are.
      record.parts[name] = { inputs, program: record.isStale ? '' : program };
    }
  }
  const script = join(out, 'prebuild.js');
  if (missing.length > 0 && spawnSync(process.execPath, [script, out, ...missing], { stdio: 'inherit' }).status !== 0)
    throw new Error('cannot generate the prebuilt clusters');
  rmSync(script);
  return record;
}
