// Usage: node build/packManifest.mjs strip|restore
// Leaves `prepare` out of package.json while npm packs it. Only an installation from Git needs that script. In a tarball,
// which is already built and has no build/, npm would ask the user to allow it.
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';

const [manifest, original] = ['../package.json', '../package.original.json'].map(
  (path) => new URL(path, import.meta.url),
);

// Renaming keeps the modification time, so the build stays up to date. This also cleans up after an interrupted run.
if (existsSync(original)) renameSync(original, manifest);
if (process.argv[2] === 'strip') {
  const content = JSON.parse(readFileSync(manifest, 'utf8'));
  delete content.scripts.prepare;
  renameSync(manifest, original);
  writeFileSync(manifest, `${JSON.stringify(content, null, 2)}\n`);
}
