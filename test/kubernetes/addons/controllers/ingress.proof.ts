// Tests ingress-nginx in a cluster: class selection, request routing, validation and status.
import { expect, it } from 'vitest';
import { initialClusterState } from '../../../practice/labs/learner.ts';
import { TerminalDriver } from '../../../terminalUser.ts';

const driver = new TerminalDriver(initialClusterState('ing'));
const screen = async (lines: readonly string[]): Promise<string> =>
  (await driver.session(lines)).replaceAll(/.*@base.*\n/g, '');
const apply = async (manifest: string, seconds = 60): Promise<string> => {
  driver.cluster.state.base.files['/home/candidate/m.yaml'] = { text: manifest, mode: 0o644, owner: 'candidate' };
  const output = await screen(['kubectl apply -f m.yaml']);
  driver.cluster.advance(driver.cluster.now + seconds * 1000);
  return output;
};

const server = (name: string): string => `
apiVersion: v1
kind: Pod
metadata: {name: ${name}, labels: {app: ${name}}}
spec: {containers: [{name: c, image: registry.k8s.io/e2e-test-images/agnhost:2.53, args: [netexec, --http-port=80]}]}
---
apiVersion: v1
kind: Service
metadata: {name: ${name}}
spec: {selector: {app: ${name}}, ports: [{port: 80}]}
---`;

const ingress = (
  name: string,
  host: string,
  paths: Readonly<Record<string, string>>,
  { annotations = '', more = '', type = 'Prefix', className = 'edge' } = {},
): string => `
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: ${name}, annotations: {${annotations.replaceAll('@', 'nginx.ingress.kubernetes.io/')}}}
spec:
  ingressClassName: ${className}
  ${more}
  rules:
    - host: ${host}
      http:
        paths: [${Object.entries(paths).map(([path, service]) => `{path: "${path}", pathType: ${type}, backend: {service: {name: ${service}, port: {number: 80}}}}`)}]
---`;

/**
 * Sends requests and returns, for each, the backend that responded with status 200, or else the status and redirect
 * location.
 */
async function sendRequests(requests: readonly string[]): Promise<Record<string, string>> {
  const answers: Record<string, string> = {};
  for (const request of requests) {
    const [url = '', ...options] = request.split(' ');
    const [, scheme, host] = /^(?:(https?):\/\/)?([^/]+)/.exec(url) ?? [];
    const port = scheme === 'https' ? 443 : 80;
    const text = await screen([`curl -ski ${options.join(' ')} --resolve ${host}:${port}:172.30.1.200 ${url}`]);
    const [, status] = /^HTTP\S+ (\d+)/.exec(text) ?? [];
    answers[request] =
      status === '200'
        ? (text.split('\n').at(-1) as string)
        : `${status} ${/^Location: (.*?)\r?$/m.exec(text)?.[1] ?? ''}`.trim();
  }
  return answers;
}

it('serves Ingresses with their annotations, and rejects those that conflict', async () => {
  // Serves the Ingresses of its class and publishes their address within a minute.
  await apply(
    server('tea') +
      server('mate') +
      ingress('shop', 'shop.lab', { '/hostname': 'tea', '/gone': 'gone' }) +
      ingress('lost', 'lost.lab', { '/': 'tea' }, { className: 'nginx' }),
  );
  expect(await screen(['kubectl get ingress'])).toBe(`NAME   CLASS   HOSTS      ADDRESS        PORTS   AGE
lost   nginx   lost.lab                  80      60s
shop   edge    shop.lab   172.30.1.200   80      60s
`);
  expect(await sendRequests(['shop.lab/hostname', 'shop.lab/', 'shop.lab/gone', 'lost.lab/hostname'])).toEqual({
    'shop.lab/hostname': 'tea',
    'shop.lab/': '404',
    'shop.lab/gone': '503',
    'lost.lab/hostname': '404',
  });
  expect(await screen(["kubectl -n ingress-nginx logs deploy/ingress-nginx-controller | grep -o 'Ignoring.*'"])).toBe(
    'Ignoring ingress because of error while validating ingress class" ingress="default/lost" error="no object matching key \\"nginx\\" in local store"\n',
  );

  // Honors annotations.
  await apply(
    ingress('safe', 'safe.lab', { '/hostname': 'tea' }, { more: 'tls: [{hosts: [safe.lab], secretName: none}]' }) +
      ingress(
        'api',
        'api.lab',
        { '/v1(/|$)(.*)': 'tea' },
        { annotations: '@rewrite-target: /$2', type: 'ImplementationSpecific' },
      ) +
      ingress('shut', 'shut.lab', { '/': 'tea' }, { annotations: '@whitelist-source-range: 10.0.0.0/8' }) +
      ingress('away', 'away.lab', { '/': 'tea' }, { annotations: '@permanent-redirect: "https://new.lab"' }) +
      ingress('main', 'new.lab', { '/': 'tea' }) +
      ingress(
        'try',
        'new.lab',
        { '/': 'mate' },
        { annotations: '@canary: "true", @canary-by-header: x-try, @canary-weight: "30"' },
      ),
  );
  expect(
    await sendRequests([
      'safe.lab/hostname',
      'https://safe.lab/hostname',
      'api.lab/v1/hostname',
      'shut.lab/hostname',
      'away.lab/x',
      'new.lab/hostname -Hx-try:always',
      'new.lab/hostname -Hx-try:never',
    ]),
  ).toEqual({
    'safe.lab/hostname': '308 https://safe.lab/hostname',
    'https://safe.lab/hostname': 'tea',
    'api.lab/v1/hostname': 'tea',
    'shut.lab/hostname': '403',
    'away.lab/x': '301 https://new.lab',
    'new.lab/hostname -Hx-try:always': 'mate',
    'new.lab/hostname -Hx-try:never': 'tea',
  });
  const many = await screen([
    'for i in $(seq 100); do curl -s --resolve new.lab:80:172.30.1.200 new.lab/hostname; echo; done | grep -c mate',
  ]);
  expect(Number(many)).toBeGreaterThan(15);
  expect(Number(many)).toBeLessThan(45);

  // Its webhook rejects a duplicate host and path, and regular expressions where they are not allowed.
  const refused =
    'Error from server (BadRequest): error when creating "m.yaml": admission webhook "validate.nginx.ingress.kubernetes.io" denied the request: ';
  expect(await apply(ingress('more', 'shop.lab', { '/hostname': 'mate' }), 0)).toBe(
    `${refused}host "shop.lab" and path "/hostname" is already defined in ingress default/shop\n`,
  );
  expect(await apply(ingress('more', 'more.lab', { '/x(/|$)(.*)': 'mate' }), 0)).toBe(
    `${refused}ingress contains invalid paths: path /x(/|$)(.*) cannot be used with pathType Prefix\n`,
  );
  await screen(['kubectl -n ingress-nginx scale deployment ingress-nginx-controller --replicas=0']);
  driver.cluster.advance(driver.cluster.now + 30_000);
  expect(await apply(ingress('more', 'more.lab', { '/': 'mate' }), 0)).toMatch(
    /^Error from server \(InternalError\): error when creating "m.yaml": Internal error occurred: failed calling webhook "validate.nginx.ingress.kubernetes.io": failed to call webhook: Post "https:\/\/ingress-nginx-controller-admission.ingress-nginx.svc:443\/networking\/v1\/ingresses\?timeout=10s": dial tcp [\d.]+:443: connect: connection refused\n$/,
  );
});
