// Tests how a Gateway's nginx applies HTTPRoutes: which rule matches a request, and how filters modify it.
import { expect, it } from 'vitest';
import { buildGatewayProxyConfiguration } from '#kubernetes/addons/controllers/gateway/configuration.ts';
import { buildGatewayGraph, type GraphGateway } from '#kubernetes/addons/controllers/gateway/graph.ts';
import type { StoredObject } from '#kubernetes/apimachinery/object.ts';
import type { EndpointSlice } from '#kubernetes/apis/types.ts';
import type { Json } from '#lib/json.ts';
import { createProxyHandlers } from '#node/containers/images/proxy/index.ts';
import type { ContainerRequest, ContainerStartContext } from '#node/containers/program.ts';

const object = (kind: string, name: string, spec: Json, namespace = 'mill'): StoredObject & { spec: Json } => ({
  apiVersion: 'v1',
  kind,
  metadata: { name, namespace, uid: `${kind} ${name}`, creationTimestamp: '2026-11-21T01:00:00Z' },
  spec,
});

const services = ['corn', 'flour', 'bran'];
const addresses: Readonly<Record<string, string>> = { corn: '10.0.0.1', flour: '10.0.0.2', bran: '10.0.0.3' };
const known = {
  services: services.map((name) => object('Service', name, { ports: [{ port: 80 }] })),
  slices: services.map(
    (name): EndpointSlice => ({
      apiVersion: 'discovery.k8s.io/v1',
      kind: 'EndpointSlice',
      addressType: 'IPv4',
      metadata: { name, uid: name, namespace: 'mill', labels: { 'kubernetes.io/service-name': name } },
      ports: [{ port: 8080 }],
      endpoints: [{ addresses: [addresses[name]!], conditions: { ready: true } }],
    }),
  ),
  namespaces: [{ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'mill', uid: 'namespace' }, spec: {} }],
  grants: [],
  secrets: [],
};

const to = (...names: string[]): Json[] => names.map((name) => ({ name, port: 80, weight: 1 }));

/** Each backend echoes the request that it received. */
const start = {
  at: 0,
  ip: '10.0.0.9',
  key: ['run'],
  network: {
    connect: (ip: string) => ({
      outcome: 'open',
      listener: {
        respond: ({ path, headers }: ContainerRequest) => ({
          status: 200,
          body: `${Object.keys(addresses).find((name) => addresses[name] === ip)} ${path} ${headers.Host}`,
          headers: { Via: '1', Age: '2' },
        }),
      },
    }),
  },
} as unknown as ContainerStartContext;

const behavior = { forwarded: () => ({}), access: () => '' };

/** Returns the results of requests to a Gateway with one listener for all hostnames and one for *.lab. */
function sendRequests(routes: readonly Json[], requests: readonly string[], proxy = start): Record<string, string> {
  const listeners = [
    { name: 'all', port: 80, protocol: 'HTTP' },
    { name: 'lab', port: 81, protocol: 'HTTP', hostname: '*.lab' },
  ];
  const graph = buildGatewayGraph({
    ...known,
    gateways: [object('Gateway', 'gate', { listeners })],
    routes: routes.map((spec, i) => object('HTTPRoute', `r${i}`, { parentRefs: [{ name: 'gate' }], ...spec })),
  });
  const { respond } = createProxyHandlers(
    proxy,
    buildGatewayProxyConfiguration(graph.gateways[0] as GraphGateway, graph),
    behavior,
  );
  return Object.fromEntries(
    requests.map((line) => {
      const [address = '', method = 'GET', ...fields] = line.split(' ');
      const [, host = '', port = '80', path = '/'] = /^([^:/]*)(?::(\d+))?(\/.*)?$/.exec(address) ?? [];
      const headers = { Host: host, ...Object.fromEntries(fields.map((field) => field.split(':'))) };
      const {
        status,
        body,
        headers: answered = {},
      } = respond(Number(port), path, 0, { method, path, headers, tls: false, client: '10.0.0.8' });
      return [line, status === 200 ? body : `${status}${answered.Location ? ` ${answered.Location}` : ''}`];
    }),
  );
}

it('the most specific rule matches, regardless of rule order', () => {
  const path = (type: string, value: string): Json => ({ path: { type, value } });
  const rules = [
    { backendRefs: to('bran') },
    { matches: [path('PathPrefix', '/a')], backendRefs: to('corn') },
    { matches: [path('PathPrefix', '/a/b')], backendRefs: to('flour') },
    { matches: [path('Exact', '/a')], backendRefs: to('flour') },
    {
      matches: [
        { method: 'DELETE' },
        { headers: [{ name: 'X-Mill', value: 'wind' }] },
        { queryParams: [{ name: 'mill', value: 'wind' }] },
      ],
      backendRefs: to('flour'),
    },
  ];
  expect(
    sendRequests(
      [{ rules }],
      [
        'm.lab/',
        'm.lab/a',
        'm.lab/a/',
        'm.lab/ab',
        'm.lab/a/b/c',
        'm.lab/c DELETE',
        'm.lab/c GET x-mill:wind',
        'm.lab/c?mill=wind',
        'm.lab/a/x DELETE',
      ],
    ),
  ).toEqual({
    'm.lab/': 'bran / m.lab',
    'm.lab/a': 'flour /a m.lab',
    'm.lab/a/': 'corn /a/ m.lab',
    'm.lab/ab': 'bran /ab m.lab',
    'm.lab/a/b/c': 'flour /a/b/c m.lab',
    'm.lab/c DELETE': 'flour /c m.lab',
    'm.lab/c GET x-mill:wind': 'flour /c m.lab',
    'm.lab/c?mill=wind': 'flour /c?mill=wind m.lab',
    'm.lab/a/x DELETE': 'corn /a/x m.lab',
  });
});

it('a route serves the hostnames that it shares with a listener', () => {
  const routes = [
    { hostnames: ['a.lab', 'b.town'], rules: [{ backendRefs: to('corn') }] },
    { hostnames: ['*.lab'], rules: [{ backendRefs: to('flour') }] },
  ];
  expect(
    sendRequests(routes, ['a.lab', 'a.lab:81', 'x.lab', 'x.y.lab:81', 'lab', 'b.town', 'b.town:81', 'c.town']),
  ).toEqual({
    'a.lab': 'corn / a.lab',
    'a.lab:81': 'corn / a.lab',
    'x.lab': 'flour / x.lab',
    'x.y.lab:81': 'flour / x.y.lab',
    lab: '404',
    'b.town': 'corn / b.town',
    'b.town:81': '404',
    'c.town': '404',
  });
});

it('filters rewrite or redirect requests, and an invalid backend returns 500', () => {
  const rule = (value: string, type: string, filter: Json, names = ['corn']): Json => ({
    matches: [{ path: { type: 'PathPrefix', value } }],
    filters: [{ type, [`${type[0]?.toLowerCase()}${type.slice(1)}`.replace('uRL', 'url')]: filter }],
    ...(names.length > 0 ? { backendRefs: to(...names) } : {}),
  });
  const rules = [
    rule('/old', 'URLRewrite', {
      hostname: 'inner.lab',
      path: { type: 'ReplacePrefixMatch', replacePrefixMatch: '/' },
    }),
    rule('/one', 'URLRewrite', { path: { type: 'ReplaceFullPath', replaceFullPath: '/all' } }),
    rule('/safe', 'RequestRedirect', { scheme: 'https', statusCode: 301 }, []),
    rule(
      '/moved',
      'RequestRedirect',
      { hostname: 'new.lab', port: 8080, path: { type: 'ReplacePrefixMatch', replacePrefixMatch: '/here' } },
      [],
    ),
    { matches: [{ path: { type: 'PathPrefix', value: '/nobody' } }], backendRefs: to('chaff') },
    { matches: [{ path: { type: 'PathPrefix', value: '/nothing' } }] },
  ];
  expect(
    sendRequests(
      [{ rules }],
      [
        'm.lab/old/x?y=1',
        'm.lab/old',
        'm.lab/one/x',
        'm.lab/safe/x?y=1',
        'm.lab/moved/x',
        'm.lab/nobody',
        'm.lab/nothing',
      ],
    ),
  ).toEqual({
    'm.lab/old/x?y=1': 'corn /x?y=1 inner.lab',
    'm.lab/old': 'corn / inner.lab',
    'm.lab/one/x': 'corn /all m.lab',
    'm.lab/safe/x?y=1': '301 https://m.lab/safe/x?y=1',
    'm.lab/moved/x': '302 http://new.lab:8080/here/x',
    'm.lab/nobody': '500',
    'm.lab/nothing': '500',
  });
});

it.each([
  [{}, 100, 100],
  [{ percent: 0 }, 0, 0],
  [{ percent: 25 }, 15, 35],
  [{ fraction: { numerator: 3, denominator: 4 } }, 65, 85],
])('a mirror filter with %j copies that share of the requests', (share, least, most) => {
  const filters = [{ type: 'RequestMirror', requestMirror: { backendRef: { name: 'bran', port: 80 }, ...share } }];
  let copies = 0;
  const network = start.network as NonNullable<ContainerStartContext['network']>;
  const connect: typeof network.connect = (ip, ...rest) => {
    if (ip === addresses.bran) copies++;
    return network.connect(ip, ...rest);
  };
  for (let served = 0; served < 100; served++)
    expect(
      sendRequests([{ rules: [{ filters, backendRefs: to('corn') }] }], ['m.lab/x'], {
        ...start,
        served,
        network: { ...network, connect },
      }),
    ).toEqual({ 'm.lab/x': 'corn /x m.lab' });
  expect(copies).toBeGreaterThanOrEqual(least);
  expect(copies).toBeLessThanOrEqual(most);
});
