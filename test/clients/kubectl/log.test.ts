// Tests the request and response logging of -v at each level.
import { expect, test } from 'vitest';
import { kubectlVersion } from '../../versions.ts';
import { createKubectlHarness } from './apiServerSession.ts';

const lab = createKubectlHarness('2026-11-21T06:50:00Z');
const accept =
  'application/json;as=Table;v=v1;g=meta.k8s.io,application/json;as=Table;v=v1beta1;g=meta.k8s.io,application/json';
const log = (line: string): string =>
  lab
    .type(line)
    .replaceAll(/2> I1121 06:50:00.000000 +\d+ /g, '2> ')
    .replace(/kubernetes\/\w+/g, 'kubernetes/<commit>');

const isOn = (feature: string): boolean => !feature.endsWith('CBOR');
const gates = [
  ...[
    'AtomicFIFO',
    'ClientsAllowCARotation',
    'ClientsAllowCBOR',
    'ClientsAllowTLSCacheGC',
    'ClientsPreferCBOR',
    'InOrderInformers',
    'InOrderInformersBatchProcess',
  ],
  ...['InformerResourceVersion', 'UnlockWhileProcessingFIFO', 'WatchListClient'],
]
  .map((feature) => `2> envvar.go:195] "Feature gate default state" feature="${feature}" enabled=${isOn(feature)}\n`)
  .join('');

test('level 1 logs client feature gates for commands that contact a server', () => {
  expect(log('get pods -v=1')).toBe(`${gates}2> No resources found in default namespace.\n`);
  expect(log('config current-context -v=1')).toBe('lab\n');
});

test('level 6 logs the kubeconfig, two discovery requests, and one line per request', () => {
  expect(log('get pods -l app=a,b!=c -v=6')).toBe(`2> loader.go:407] Config loaded from file:  /kubeconfig
${gates}2> round_trippers.go:632] "Response" verb="GET" url="https://lab:6443/api?timeout=32s" status="200 OK" milliseconds=1
2> round_trippers.go:632] "Response" verb="GET" url="https://lab:6443/apis?timeout=32s" status="200 OK" milliseconds=1
2> round_trippers.go:632] "Response" verb="GET" url="https://lab:6443/api/v1/namespaces/default/pods?labelSelector=app%3Da%2Cb%21%3Dc&limit=500" status="200 OK" milliseconds=1
2> No resources found in default namespace.
`);
});

test("level 7 logs headers, level 8 logs bodies, and failures show the server's response", () => {
  const text = log('delete pod x -v=8');
  expect(
    text,
  ).toContain(`2> round_trippers.go:527] "Request" verb="DELETE" url="https://lab:6443/api/v1/namespaces/default/pods/x" headers=<
2> 	Accept: application/json
2> 	Authorization: Bearer <masked>
2> 	Content-Type: application/json
2> 	User-Agent: kubectl/${kubectlVersion} (linux/amd64) kubernetes/<commit>
2>  >
2> round_trippers.go:632] "Response" status="404 Not Found" headers=<
`);
  expect(text).toContain(`2> helpers.go:246] server response object: %s[{
2>   "kind": "Status",`);
  expect(log('get pods -v=7')).toContain(
    `"Request" verb="GET" url="https://lab:6443/api/v1/namespaces/default/pods?limit=500" headers=<\n2> \tAccept: ${accept}\n`,
  );
});

test('level 9 logs the equivalent curl command', () => {
  expect(log('get pod x -v=9')).toContain(`"Request" curlCommand=<
2> 	curl -v -XGET  -H "Accept: ${accept}" -H "Authorization: Bearer <masked>" -H "User-Agent: kubectl/${kubectlVersion} (linux/amd64) kubernetes/<commit>" 'https://lab:6443/api/v1/namespaces/default/pods/x'
2>  >
`);
});
