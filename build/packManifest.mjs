// Usage: node build/packManifest.mjs strip|restore
// Leaves `prepare` and `dependencies` out of package.json while npm packs it. Only a build needs them, and a tarball is
// already built. npm would ask the user to allow the script, and would download packages that are in the bundle.
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';

const [manifest, original] = ['../package.json', '../package.original.json'].map(
  (path) => new URL(path, import.meta.url),
);

// Renaming keeps the modification time, so the build stays up to date. This also cleans up after an interrupted run.
if (existsSync(original)) renameSync(original, manifest);
if (process.argv[2] === 'strip') {
  const content = JSON.parse(readFileSync(manifest, 'utf8'));
  delete content.scripts.prepare;
  delete content.dependencies;
  delete content.optionalDependencies;
  renameSync(manifest, original);
  writeFileSync(manifest, `${JSON.stringify(content, null, 2)}\n`);
}
