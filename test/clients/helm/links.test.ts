// A chart or a container cannot make helm or kubectl write outside the directory that the user named.
import { existsSync, lstatSync, mkdirSync, readFileSync, realpathSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, it, onTestFinished } from 'vitest';
import { unpackChartArchive } from '#clients/helm/chart/archive.ts';
import { packTarFiles } from '#lib/formats/tar.ts';
import { HelmTestSession } from './clusterSession.ts';

const dependencies = 'dependencies: [{name: d, version: 1.0.0, repository: "file://../d"}]\n';

function withCharts(apiVersion = 'v2'): HelmTestSession {
  const helmSession = new HelmTestSession({
    'c/Chart.yaml': `apiVersion: ${apiVersion}\nname: c\nversion: 1.0.0\n${dependencies}`,
    'd/Chart.yaml': 'apiVersion: v2\nname: d\nversion: 1.0.0\n',
    own: '',
  });
  onTestFinished(() => helmSession.leave());
  return helmSession;
}

describe.skipIf(process.platform === 'win32')('symbolic links in a chart', () => {
  it.each([
    ['v2', 'Chart.lock'],
    ['v1', 'requirements.lock'],
  ])('are logged, and never written through (%s)', (apiVersion, lock) => {
    const helmSession = withCharts(apiVersion);
    symlinkSync('../own', join(helmSession.home, 'c', lock));
    const resolved = realpathSync(join(helmSession.home, 'own')).replace(helmSession.home, '~');
    expect(
      helmSession.type('helm dependency update c'),
    ).toBe(`level=INFO msg="found symbolic link in path. Contents of linked file included and used" path=~/c/${lock} resolved=${resolved}
Saving 1 charts
Deleting outdated charts
Error: the ${lock} file is a symlink to "../own"
[1]
`);
    expect(readFileSync(join(helmSession.home, 'own'), 'utf8')).toBe('');
  });

  it('are replaced by a downloaded archive of the same name', () => {
    const helmSession = withCharts();
    helmSession.write({ 'c/.helmignore': 'charts/\n' });
    mkdirSync(join(helmSession.home, 'c/charts'));
    symlinkSync('../../own', join(helmSession.home, 'c/charts/d-1.0.0.tgz'));
    expect(helmSession.type('helm dependency update c')).toBe('Saving 1 charts\nDeleting outdated charts\n');
    expect(lstatSync(join(helmSession.home, 'c/charts/d-1.0.0.tgz')).isFile()).toBe(true);
    expect(readFileSync(join(helmSession.home, 'own'), 'utf8')).toBe('');
  });

  it('are rejected if they lead to a device', () => {
    const helmSession = withCharts();
    symlinkSync('/dev/null', join(helmSession.home, 'd/device'));
    expect(helmSession.type('helm show chart d')).toContain(
      'Error: cannot load irregular file ~/d/device as it has file mode type bits set\n',
    );
  });
});

it.each(['c/../own', 'c\\..\\own'])('rejects a chart archive that contains %s', (name) => {
  const archive = gzipSync(
    Buffer.from(packTarFiles([{ name, directory: false, bytes: '', mode: 0o644, at: 0 }]), 'latin1'),
  );
  expect(() => unpackChartArchive(archive)).toThrow('chart illegally references parent directory');
});

it('kubectl cp skips a file whose name leads out of the target directory', () => {
  const helmSession = withCharts();
  helmSession.type('kubectl run box --image=busybox -- sleep 3600');
  helmSession.pass(30);
  helmSession.type(String.raw`kubectl exec box -- sh -c 'mkdir /data; touch /data/ok "/data/..\own"'`);
  expect(helmSession.type('kubectl cp box:data out')).toBe(
    'warning: file "out/..\\\\own" is outside target destination, skipping\n',
  );
  expect(existsSync(join(helmSession.home, 'out/ok'))).toBe(true);
});
