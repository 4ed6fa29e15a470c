// Oversized manifests and runaway templates are rejected with a message that names the limit.
import { afterAll, describe, expect, it } from 'vitest';
import { HelmTestSession } from './helm/clusterSession.ts';
import { runHelmOffline } from './helm/offline.ts';

const mebibyte = 1024 * 1024;
const configMap = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: big}\n';
const oversized = `${configMap}#`.padEnd(16 * mebibyte + 1, 'x');
const chart = 'apiVersion: v2\nname: c\nversion: 1.0.0\n';
const nested = '['.repeat(2000) + ']'.repeat(2000);
const session = new HelmTestSession({
  'k/big.yaml': oversized,
  'k/kustomization.yaml': 'resources: [big.yaml]\n',
  'c/Chart.yaml': chart,
  'deep.yaml': `${configMap}data: ${nested}`,
  'deep.json': `{"apiVersion": "v1", "kind": "ConfigMap", "data": ${nested}}`,
});
afterAll(() => session.leave());

describe('the size of a manifest', () => {
  const limit = 'exceeds the cka-lab limit of 16 MiB per manifest';

  it.each([
    ['kubectl apply -f k/big.yaml', `error: k/big.yaml ${limit}`],
    ['kubectl patch ns default --patch-file k/big.yaml', `error: unable to read patch file: k/big.yaml ${limit}`],
    ['helm install r ./c -f k/big.yaml', `Error: INSTALLATION FAILED: k/big.yaml ${limit}`],
    ['helm template r ./c --set-file a=k/big.yaml', `Error: failed parsing --set-file data: k/big.yaml ${limit}`],
    [
      'kubectl kustomize k',
      `error: accumulating resources: accumulation err='accumulating resources from 'big.yaml': ~/k/big.yaml ${limit}': must build at directory: '~/k/big.yaml': file is not directory`,
    ],
  ])('is limited for %s', (line, message) => {
    expect(session.type(line)).toBe(`${message}\n[1]\n`);
    expect(session.type('kubectl get configmap big --ignore-not-found')).toBe('');
  });

  it.skipIf(process.platform === 'win32')('is limited for a file that never ends', () => {
    expect(session.type('kubectl create -f /dev/zero')).toBe(`error: /dev/zero ${limit}\n[1]\n`);
  });
});

it.each([
  ['kubectl get pods --kubeconfig k/big.yaml', 'k/big.yaml exceeds the cka-lab limit of 16 MiB per kubeconfig'],
  ['kubectl apply -f deep.yaml', 'yaml: the document exceeds the cka-lab limit of 500 levels of nesting'],
  ['kubectl apply -f deep.json', 'json: the document exceeds the cka-lab limit of 500 levels of nesting'],
])('%s names its limit', (line, message) => expect(session.type(line)).toContain(`: ${message}\n[1]\n`));

describe('a template', () => {
  const iterations = 'exceeded the cka-lab limit of 1000000 template iterations';
  const output = 'exceeded the cka-lab limit of 16 MiB of template output';
  const render = (template: string): string =>
    runHelmOffline('helm template r ./c', { 'c/Chart.yaml': chart, 'c/templates/t.yaml': template }).stderr;

  const advice = '\n\nUse --debug flag to render out invalid YAML\n';

  it.each([
    ['{{ range 1000000000 }}{{ end }}', '1:9', '1000000000', iterations],
    ['{{ range 1001 }}{{ range 1000 }}{{ end }}{{ end }}', '1:25', '1000', iterations],
    ['{{ $x := repeat 1000000 "x" }}{{ range 20 }}{{ $x }}{{ end }}', '1:47', '$x', output],
  ])('is stopped in a loop: %s', (template, position, source, message) => {
    expect(render(template)).toBe(
      `Error: c/templates/t.yaml:${position}\n  executing "c/templates/t.yaml" at <${source}>:\n    ${message}${advice}`,
    );
  });

  it.each([
    ['{{ range until 1000000000 }}{{ end }}', '1:9', 'until 1000000000', `until: ${iterations}`],
    ['{{ repeat 1000000000 "x" }}', '1:3', 'repeat 1000000000 "x"', `repeat: ${output}`],
    ['{{ $x := "x" }}{{ range 99 }}{{ $x = cat $x $x }}{{ end }}', '1:37', 'cat $x $x', `cat: ${output}`],
  ])('is stopped in a function: %s', (template, position, source, message) => {
    expect(render(template)).toBe(
      `Error: template: c/templates/t.yaml:${position}: executing "c/templates/t.yaml" at <${source}>: error calling ${message}${advice}`,
    );
  });

  it('is stopped in -o go-template', () => {
    const lines = session.type("kubectl get ns default -o go-template='{{range 1000000000}}x{{end}}'").split('\n');
    expect(lines.slice(-3)).toEqual([
      `error: error executing template "{{range 1000000000}}x{{end}}": template: output:1:8: executing "output" at <1000000000>: ${iterations}`,
      '[1]',
      '',
    ]);
  });
});
