// Documentation examples for NetworkPolicies and Ingresses.
import { type DocsExamples, object } from './builders.ts';

const netpol = (name: string, spec: object) => object('networking.k8s.io/v1', 'NetworkPolicy', name, { spec });
const defaultNetpol = (name: string, spec: object) => ({
  ...netpol(name, spec),
  metadata: { name, namespace: 'default' },
});
const ingress = (name: string, spec: object) => object('networking.k8s.io/v1', 'Ingress', name, { spec });
const backend = (path: string, name: string, number: number, pathType = 'Prefix') => ({
  path,
  pathType,
  backend: { service: { name, port: { number } } },
});
const hostRule = (host: string, name: string, path = '/') => ({ host, http: { paths: [backend(path, name, 80)] } });
const bucket = (name: string) => ({ resource: { apiGroup: 'k8s.example.com', kind: 'StorageBucket', name } });

export const ingressExamples: DocsExamples = {
  'service/networking/nginx-policy': netpol('access-nginx', {
    podSelector: { matchLabels: { app: 'nginx' } },
    ingress: [{ from: [{ podSelector: { matchLabels: { access: 'true' } } }] }],
  }),
  'service/networking/network-policy-default-deny-ingress': netpol('default-deny-ingress', {
    podSelector: {},
    policyTypes: ['Ingress'],
  }),
  'service/networking/network-policy-default-deny-egress': netpol('default-deny-egress', {
    podSelector: {},
    policyTypes: ['Egress'],
  }),
  'service/networking/network-policy-default-deny-all': netpol('default-deny-all', {
    podSelector: {},
    policyTypes: ['Ingress', 'Egress'],
  }),
  'service/networking/network-policy-allow-all-ingress': netpol('allow-all-ingress', {
    podSelector: {},
    ingress: [{}],
    policyTypes: ['Ingress'],
  }),
  'service/networking/network-policy-allow-all-egress': netpol('allow-all-egress', {
    podSelector: {},
    egress: [{}],
    policyTypes: ['Egress'],
  }),
  'service/networking/networkpolicy': defaultNetpol('test-network-policy', {
    podSelector: { matchLabels: { role: 'db' } },
    policyTypes: ['Ingress', 'Egress'],
    ingress: [
      {
        from: [
          { ipBlock: { cidr: '172.17.0.0/16', except: ['172.17.1.0/24'] } },
          { namespaceSelector: { matchLabels: { project: 'myproject' } } },
          { podSelector: { matchLabels: { role: 'frontend' } } },
        ],
        ports: [{ protocol: 'TCP', port: 6379 }],
      },
    ],
    egress: [{ to: [{ ipBlock: { cidr: '10.0.0.0/24' } }], ports: [{ protocol: 'TCP', port: 5978 }] }],
  }),
  'service/networking/minimal-ingress': ingress('minimal-ingress', {
    ingressClassName: 'nginx-example',
    rules: [{ http: { paths: [backend('/testpath', 'test', 80)] } }],
  }),
  'service/networking/example-ingress': ingress('example-ingress', {
    ingressClassName: 'nginx',
    rules: [{ host: 'hello-world.example', http: { paths: [backend('/', 'web', 8080)] } }],
  }),
  'service/networking/simple-fanout-example': ingress('simple-fanout-example', {
    rules: [
      { host: 'foo.bar.com', http: { paths: [backend('/foo', 'service1', 4200), backend('/bar', 'service2', 8080)] } },
    ],
  }),
  'service/networking/test-ingress': ingress('test-ingress', {
    defaultBackend: { service: { name: 'test', port: { number: 80 } } },
  }),
  'service/networking/name-virtual-host-ingress': ingress('name-virtual-host-ingress', {
    rules: [hostRule('foo.bar.com', 'service1'), hostRule('bar.foo.com', 'service2')],
  }),
  'service/networking/name-virtual-host-ingress-no-third-host': ingress('name-virtual-host-ingress-no-third-host', {
    rules: [
      hostRule('first.bar.com', 'service1'),
      hostRule('second.bar.com', 'service2'),
      { http: { paths: [backend('/', 'service3', 80)] } },
    ],
  }),
  'service/networking/ingress-wildcard-host': ingress('ingress-wildcard-host', {
    rules: [hostRule('foo.bar.com', 'service1', '/bar'), hostRule('*.foo.com', 'service2', '/foo')],
  }),
  'service/networking/tls-example-ingress': ingress('tls-example-ingress', {
    tls: [{ hosts: ['https-example.foo.com'], secretName: 'testsecret-tls' }],
    rules: [hostRule('https-example.foo.com', 'service1')],
  }),
  'service/networking/ingress-resource-backend': ingress('ingress-resource-backend', {
    defaultBackend: bucket('static-assets'),
    rules: [
      { http: { paths: [{ path: '/icons', pathType: 'ImplementationSpecific', backend: bucket('icon-assets') }] } },
    ],
  }),
  'service/networking/default-ingressclass': object('networking.k8s.io/v1', 'IngressClass', 'example-class', {
    metadata: {
      labels: { 'app.kubernetes.io/component': 'controller' },
      annotations: { 'ingressclass.kubernetes.io/is-default-class': 'true' },
    },
    spec: { controller: 'k8s.io/example-class' },
  }),
  'service/networking/external-lb': object('networking.k8s.io/v1', 'IngressClass', 'external-lb', {
    spec: {
      controller: 'example.com/ingress-controller',
      parameters: { apiGroup: 'k8s.example.com', kind: 'IngressParameters', name: 'external-lb' },
    },
  }),
  'service/networking/networkpolicy-multiport-egress': defaultNetpol('multi-port-egress', {
    podSelector: { matchLabels: { role: 'db' } },
    policyTypes: ['Egress'],
    egress: [{ to: [{ ipBlock: { cidr: '10.0.0.0/24' } }], ports: [{ protocol: 'TCP', port: 32000, endPort: 32768 }] }],
  }),
};
