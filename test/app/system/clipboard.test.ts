// Tests copying to the clipboard. Only macOS has pbcopy, so a script takes its place.
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { copyToClipboard } from '#app/system/clipboard.ts';

it.skipIf(process.platform === 'win32').each([
  ['darwin', {}, 'en_US.UTF-8 파드'],
  ['darwin', { SSH_CONNECTION: '10.0.0.1 50000 10.0.0.2 22' }, undefined],
  ['linux', {}, undefined],
] as const)('on %s with %j, sends OSC 52 and gives pbcopy %s', (platform, variables, expected) => {
  const PATH = mkdtempSync(join(tmpdir(), 'clipboard-'));
  onTestFinished(() => rmSync(PATH, { recursive: true }));
  const copied = join(PATH, 'copied');
  writeFileSync(join(PATH, 'pbcopy'), `#!/bin/sh\n{ printf '%s ' "$LC_ALL"; /bin/cat; } > '${copied}'\n`, {
    mode: 0o755,
  });
  const written: string[] = [];
  copyToClipboard('파드', { platform, env: { PATH, ...variables }, stdout: { write: (text) => written.push(text) } });
  expect(written).toEqual([`\x1b]52;c;${Buffer.from('파드').toString('base64')}\x07`]);
  expect(existsSync(copied) ? readFileSync(copied, 'utf8') : undefined).toBe(expected);
});
