// Tests which scripts the built program loads at startup: read-only commands must not load the scripts for writes.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, realpathSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { node, programs } from '../../shipped/package.ts';

/** Logs every built script that is read. */
const preload = `
  const fs = require('node:fs');
  const { readFileSync } = fs;
  fs.readFileSync = (path, ...rest) => {
    if (/dist.[^/\\\\]*\\.cjs$/.test(path)) fs.writeSync(2, path + '\\n');
    return readFileSync(path, ...rest);
  };`;

function scriptsOf(home: string, ...argv: string[]): string[] {
  const tell = `data:text/javascript,${encodeURIComponent(`import { createRequire } from 'node:module'; const require = createRequire('${import.meta.url}'); ${preload}`)}`;
  const done = spawnSync(node, ['--import', tell, programs.kubectl, ...argv], {
    encoding: 'utf8',
    env: { ...process.env, CKA_LAB_HOME: home, HOME: home, KUBECONFIG: '' },
  });
  expect(done.status).toBe(0);
  return done.stderr.split('\n').flatMap((line) => (line.endsWith('.cjs') ? [basename(line)] : []));
}

it('get and its printers do not load the lazy scripts', { tags: ['nightly'] }, () => {
  const home = mkdtempSync(join(tmpdir(), 'start-'));
  try {
    // The first command creates the cluster and kubectl's cache of server data.
    scriptsOf(home, 'get', 'pods', '-A');
    for (const words of [
      'pods',
      'nodes -o wide',
      'deploy,svc,sa -A',
      'pods -A -o json',
      'cm -A -o yaml',
      'pods -A --sort-by=.metadata.name',
    ]) {
      const read = scriptsOf(home, 'get', ...words.split(' '));
      expect(read).toContain('kubectl.cjs');
      expect(read.filter((name) => name.includes('later'))).toEqual([]);
      // Hosts, images and controllers would exceed this limit, so it catches an eager import of any of them.
      const size = read.reduce(
        (sum, name) => sum + statSync(join(dirname(programs.kubectl), '..', 'dist', name)).size,
        0,
      );
      expect(size).toBeLessThan(650_000);
    }
  } finally {
    rmSync(home, { recursive: true, force: true });
  }
});

it('reports the required Node version, and how to fix an unbuilt installation', () => {
  const type = (program: string, ...options: string[]) => spawnSync(node, [...options, program], { encoding: 'utf8' });
  const old = `data:text/javascript,Object.defineProperty(process.versions, 'node', { value: '24.11.0' })`;
  expect(type(programs.kubectl, '--import', old)).toMatchObject({
    status: 1,
    stdout: '',
    stderr: 'cka-lab requires Node.js 26 or later. You are running Node.js 24.11.0.\n',
  });
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'unbuilt-')));
  try {
    cpSync(dirname(programs.kubectl), join(folder, 'bin'), { recursive: true });
    const words = `cka-lab is not built yet. It was installed with npm scripts disabled. Delete ${folder} and reinstall with --ignore-scripts=false.\n`;
    expect(type(join(folder, 'bin', 'cka-lab.js'))).toMatchObject({ status: 1, stdout: '', stderr: words });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});
