// Usage: node build/packManifest.mjs strip|restore
// Leaves `prepare` and `dependencies` out of package.json while npm packs it. Only a build needs them, and a tarball is
// already built. npm would ask the user to allow the script, and would download packages that are in the bundle.
import { existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';

const manifest = new URL('../package.json', import.meta.url);
const original = new URL('../package.original.json', import.meta.url);

/** @param {URL} path */
function strip(path) {
  const content = JSON.parse(readFileSync(path, 'utf8'));
  delete content.scripts.prepare;
  delete content.dependencies;
  delete content.optionalDependencies;
  return `${JSON.stringify(content, null, 2)}\n`;
}

// npm does not run `postpack` after a failure, so the backup may be older than a manifest that the user has restored.
if (existsSync(original)) {
  const isStripped = !existsSync(manifest) || readFileSync(manifest, 'utf8') === strip(original);
  // Renaming keeps the modification time, so the build stays up to date.
  if (isStripped) renameSync(original, manifest);
  else rmSync(original);
}
if (process.argv[2] === 'strip') {
  const stripped = strip(manifest);
  renameSync(manifest, original);
  writeFileSync(manifest, stripped);
}
