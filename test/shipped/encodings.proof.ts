// Tests how the built programs read files and standard input in other encodings, and a binary download.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { recordingStartTime } from '../recorded/recordings.ts';
import { ShippedUser } from './user.ts';

const user = new ShippedUser(recordingStartTime, {
  'oak/Chart.yaml': 'apiVersion: v2\nname: oak\nversion: 1.0.0\n',
  'oak/values.yaml': 'town: Genève\n',
  'oak/templates/town.yaml': 'town: {{ .Values.town }}\n',
});
afterAll(() => user.leave());

const manifest = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: town}\ndata: {a: Genève}\n';
const rendered = '---\n# Source: oak/templates/town.yaml\ntown: Genève\n';

function run(line: string, input: Buffer | string = ''): string {
  const { stdout, stderr } = user.run(line.split(' '), input);
  return stdout + stderr;
}

it.each([
  ['UTF-16', Buffer.from(`\ufeff${manifest}`, 'utf16le'), 'Genève'],
  ['Latin-1', Buffer.from(manifest, 'latin1'), 'Gen\ufffdve'],
])('kubectl reads a manifest in %s from standard input, as the real one does', (_, bytes, town) => {
  expect(run('kubectl create -f - --dry-run=client -o jsonpath={.data.a}', bytes)).toBe(town);
});

it('kubectl reads a kubeconfig in UTF-16 that the user names', () => {
  writeFileSync(join(user.cwd, 'own.conf'), `\ufeff${run('kubectl config view --raw')}`, 'utf16le');
  expect(run('kubectl get namespace default -o name --kubeconfig own.conf')).toBe('namespace/default\n');
});

it('helm rejects values in Latin-1', () => {
  const values = Buffer.from('town: Genève\n', 'latin1');
  writeFileSync(join(user.cwd, 'old.yaml'), values);
  expect(run('helm template oak -f old.yaml')).toBe('Error: old.yaml is not valid UTF-8; save it as UTF-8\n');
  expect(run('helm template oak -f -', values)).toBe('Error: the input is not valid UTF-8; save it as UTF-8\n');
});

it('helm downloads a chart archive from a loopback URL', async () => {
  run('helm package oak');
  const archive = join(user.cwd, 'oak-1.0.0.tgz');
  // The commands block this process, so another one serves the file.
  const script = `const bytes = require('node:fs').readFileSync(process.argv[1]);
    const server = require('node:http').createServer((_, response) => response.end(bytes));
    server.listen(0, '127.0.0.1', () => process.stdout.write(String(server.address().port)));`;
  const server = spawn(process.execPath, ['-e', script, archive]);
  onTestFinished(() => void server.kill());
  const [port] = await once(server.stdout, 'data');

  expect(run(`helm template http://127.0.0.1:${port}/oak-1.0.0.tgz`)).toBe(rendered);
  expect(run(`helm pull http://127.0.0.1:${port}/copy.tgz`)).toBe('');
  expect(readFileSync(join(user.cwd, 'copy.tgz'))).toEqual(readFileSync(archive));
});
