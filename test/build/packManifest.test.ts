// Tests that packing restores package.json, and never replaces a newer one.
import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';

const manifestOf = (version: string): string =>
  JSON.stringify({ version, scripts: { prepare: 'build' }, dependencies: { yaml: '2' } });

it.each([
  ['a stripped manifest', undefined, '1.0.0'],
  ['a manifest that the user has updated', '2.0.0', '2.0.0'],
])('after a failed pack, the next one handles %s', (_, update, version) => {
  const root = mkdtempSync(join(tmpdir(), 'pack-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const script = join(root, 'build/packManifest.mjs');
  const manifest = join(root, 'package.json');
  cpSync(join(import.meta.dirname, '../../build/packManifest.mjs'), script);
  writeFileSync(manifest, manifestOf('1.0.0'));
  execFileSync(process.execPath, [script, 'strip']);
  if (update) writeFileSync(manifest, manifestOf(update));
  execFileSync(process.execPath, [script, 'strip']);
  expect(JSON.parse(readFileSync(manifest, 'utf8'))).toEqual({ version, scripts: {} });
  execFileSync(process.execPath, [script, 'restore']);
  expect(readFileSync(manifest, 'utf8')).toBe(manifestOf(version));
  expect(readdirSync(root).sort()).toEqual(['build', 'package.json']);
});
