// Tests the Objects panel on a real cluster.
import { expect, it } from 'vitest';
import { plainTheme } from '#app/cli/text/outputStyle.ts';
import { readTaskObjects } from '#app/cluster/objectWatcher.ts';
import { loadTranslations } from '#app/content/translations.ts';
import { renderObjects } from '#app/ui/screens/lab/objects.tsx';
import { createKubectlTerminal } from '../../node/containers/clusterSession.ts';

it('lists the named objects with what they own or select, and shortens the trees to fit', () => {
  const { cluster, type, pass } = createKubectlTerminal();
  const style = { width: 50, theme: plainTheme, translations: loadTranslations('en') };
  const query = { names: ['web', 'shop', 'configmap/settings', 'typo', 'missing'], namespace: undefined };
  const render = (height: number) => renderObjects(readTaskObjects(cluster, query) ?? [], height, style).join('\n');
  expect(render(20)).toBe('');
  type('create namespace shop');
  type('create deployment web --image=nginx --replicas=3 -n shop');
  type('expose deployment web --port=80 -n shop');
  type('create configmap settings --from-literal=a=1');
  type('create configmap unnamed');
  type('run typo --image=nginxx:1.29');
  type('run web --image=nginx -n kube-system');
  pass(30);
  expect(render(20)).toMatchSnapshot('whole');
  expect(render(13)).toMatchSnapshot('shortened');
  expect(render(3)).toMatchSnapshot('roots');
});
