// Tests kubectl on Windows: drive letters, backslashes, semicolon-separated path lists, and executable extensions.
import { expect, test } from 'vitest';
import { clean, directoryOf, join, relative, toSlashes } from '#clients/kubectl/kubeconfig/paths.ts';
import { createOfflineKubectl } from './offline.ts';

const config = (name: string): string => `contexts: [{name: ${name}, context: {cluster: c, user: u}}]\n`;

test('splits and joins paths', () => {
  expect(toSlashes({ windows: true }, 'conf\\a.yaml')).toBe('conf/a.yaml');
  expect(toSlashes({ windows: false }, 'odd\\name')).toBe('odd\\name');
  expect(join('C:/Users/me', 'x/../a b.crt')).toBe('C:/Users/me/a b.crt');
  expect(join('C:/Users/me', 'D:\\a.crt')).toBe('D:\\a.crt');
  expect([clean('C:/../a'), clean('C:/'), clean('a/..')]).toEqual(['C:/a', 'C:/', '.']);
  expect([directoryOf('C:/a/b'), directoryOf('C:/a'), directoryOf('/a'), directoryOf('a')]).toEqual([
    'C:/a',
    'C:/',
    '/',
    '.',
  ]);
  expect(relative('C:/a/b', 'C:/a/c/d')).toBe('../c/d');
});

test('KUBECONFIG can list several files on any drive', () => {
  const user = createOfflineKubectl(
    { 'C:/Users/me/one': config('one'), 'D:/lab/two': config('two') },
    { KUBECONFIG: 'C:\\Users\\me\\one;D:\\lab\\two;;' },
    true,
  );
  expect(user.type('config get-contexts -o name')).toBe('one\ntwo\n');
  expect(user.type('config get-contexts -o name --kubeconfig=D:\\lab\\two')).toBe('two\n');
});

test('accepts Windows file and directory paths', () => {
  const files = {
    'C:/Users/me/conf/app.properties': 'a=b\n',
    'C:/Users/me/base/kustomization.yaml': 'configMapGenerator: [{name: x, files: [../base/a.txt]}]\n',
    'C:/Users/me/base/a.txt': 'a',
  };
  const user = createOfflineKubectl(files, {}, true);
  expect(user.type('create configmap x --from-file=conf\\app.properties --dry-run=client -o jsonpath={.data}')).toBe(
    '{"app.properties":"a=b\\n"}',
  );
  for (const folder of ['base', '.\\base', 'C:\\Users\\me\\base'])
    expect(user.type(`kustomize ${folder}`), folder).toContain('\n  a.txt: a\n');
  expect(user.type('kustomize nope')).toContain(
    "evalsymlink failure on 'nope' : lstat C:/Users/me/nope: no such file or directory",
  );
});

test('finds plugins in PATH directories', () => {
  const user = createOfflineKubectl({ 'C:/tools/kubectl-hi.exe': '' }, { PATH: 'C:\\Windows;C:\\tools' }, true);
  expect(user.type('plugin list')).toContain('\nC:/tools/kubectl-hi.exe\n');
});
