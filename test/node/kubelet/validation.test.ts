// The kubelet and kubeadm reject what the real programs reject. The messages are those of v1.34.3, except that the
// rows from `vmodule` on were not compared with a running kubelet.
import { beforeAll, expect, it } from 'vitest';
import { baselineRelease } from '#releases/index.ts';
import { rootShell } from '../commands/rootShell.ts';

let run: (line: string) => Promise<string>;

beforeAll(async () => {
  run = await rootShell('solo', 'controlplane', baselineRelease);
});

async function startKubelet(setting: string, flags = ''): Promise<string> {
  await run(
    `printf '%s\\n' 'apiVersion: kubelet.config.k8s.io/v1beta1' 'kind: KubeletConfiguration' '${setting}' > /tmp/k.yaml`,
  );
  const output = await run(`kubelet --config /tmp/k.yaml ${flags}`);
  const error = /err=(".*")/.exec(output)?.[1];
  return error
    ? JSON.parse(error).replace(/^failed to validate kubelet configuration, error: |, path: .*/g, '')
    : output;
}

it.each([
  [
    'imageGCHighThresholdPercent: 60',
    'invalid configuration: imageGCLowThresholdPercent (--image-gc-low-threshold) 80 must be less than imageGCHighThresholdPercent (--image-gc-high-threshold) 60',
  ],
  [
    'imageGCHighThresholdPercent: 80',
    'invalid configuration: imageGCLowThresholdPercent (--image-gc-low-threshold) 80 must be less than imageGCHighThresholdPercent (--image-gc-high-threshold) 80',
  ],
  ['registerWithTaints: [{key: a, value: b, effect: Noschedule}, {key: c}]', 'invalid taint: {a b Noschedule <nil>}'],
  [
    'memorySwap: {swapBehavior: UnlimitedSwap}',
    'invalid configuration: memorySwap.swapBehavior "UnlimitedSwap" must be one of: "", "LimitedSwap" or "NoSwap"',
  ],
  [
    'shutdownGracePeriodCriticalPods: 20s',
    'invalid configuration: shutdownGracePeriodCriticalPods {20s} must be <= shutdownGracePeriod {0s}',
  ],
  [
    'topologyManagerPolicy: x',
    'invalid configuration: topologyManagerPolicy (--topology-manager-policy) "x" must be one of: ["none" "best-effort" "restricted" "single-numa-node"]',
  ],
  [
    'reservedSystemCPUs: 3-1',
    'invalid configuration: unable to parse reservedSystemCPUs (--reserved-cpus) 3-1, error: invalid range "3-1" (3 > 1)',
  ],
  ['containerLogMaxFiles: 1', 'invalid configuration: containerLogMaxFiles must be greater than 1'],
  ['logging: {format: xml}', 'initialize logging: logging.format: Invalid value: "xml": Unsupported log format'],
  [
    'logging: {format: json, vmodule: [{filePattern: a, verbosity: 1}]}',
    'initialize logging: logging.vmodule: Forbidden: Only supported for text log format',
  ],
  [
    'logging: {options: {text: {splitStream: true}}}',
    'initialize logging: logging.options.text.splitStream: Forbidden: Feature LoggingAlphaOptions is disabled',
  ],
  [
    'tracing: {samplingRatePerMillion: -1, endpoint: "localhost:4317"}',
    'tracing.samplingRatePerMillion: Invalid value: -1: sampling rate must be positive',
  ],
  [
    'tracing: {endpoint: "http://collector"}',
    'tracing.endpoint: Invalid value: "http://collector": unsupported scheme: http.  Options are none, dns, unix, or unix-abstract.  See https://github.com/grpc/grpc/blob/master/doc/naming.md',
  ],
  ['userNamespaces: {idsPerPod: 70000}', 'invalid configuration: userNamespaces.idsPerPod must be a multiple of 65536'],
  ['tlsMinVersion: TLS13', 'failed to construct kubelet dependencies: unknown tls version "TLS13"'],
  ['cpuManagerPolicy: Static', 'failed to run Kubelet: unknown policy: "Static"'],
  [
    'evictionSoft: {memory.available: 1Gi}',
    'failed to run Kubelet: failed to create kubelet: grace period must be specified for the soft eviction threshold memory.available',
  ],
  [
    'containerLogMaxSize: 10mi',
    'failed to run Kubelet: failed to create kubelet: failed to initialize container log manager: failed to parse container log max size "10mi": unable to parse quantity\'s suffix',
  ],
])('the kubelet rejects %s', async (setting, error) => {
  expect(await startKubelet(setting)).toBe(error);
});

it('validates the result of the flags and the file', async () => {
  expect(await startKubelet('imageGCHighThresholdPercent: 60', '--image-gc-low-threshold=50')).toContain(
    'The configuration is valid.',
  );
  expect(await startKubelet('maxParallelImagePulls: 3', '--max-pods=-1')).toBe(
    'invalid configuration: maxPods (--max-pods) -1 must not be a negative number',
  );
});

it('kubeadm stops at a key without its certificate', async () => {
  await run('cd /etc/kubernetes/pki; mv front-proxy-client.crt front-proxy-ca.crt /tmp');
  expect(
    await run(
      'for name in client ca; do kubeadm init phase certs front-proxy-$name 2>&1 | grep ^error; done; ls front*',
    ),
  ).toMatchInlineSnapshot(`
    "error: error execution phase certs/front-proxy-client: failed to write or validate certificate "front-proxy-client": failure loading front-proxy-client certificate: couldn't load the certificate file /etc/kubernetes/pki/front-proxy-client.crt: open /etc/kubernetes/pki/front-proxy-client.crt: no such file or directory
    error: error execution phase certs/front-proxy-ca: failure loading front-proxy-ca certificate: failed to load certificate: couldn't load the certificate file /etc/kubernetes/pki/front-proxy-ca.crt: open /etc/kubernetes/pki/front-proxy-ca.crt: no such file or directory
    front-proxy-ca.key  front-proxy-client.key
    "
  `);
});

it.each(['[{name: v}]', '[{name: v, value: null}]'])(
  'kubeadm writes an empty flag for the arguments %s',
  async (args) => {
    await run(
      `echo '{apiVersion: kubeadm.k8s.io/v1beta4, kind: ClusterConfiguration, scheduler: {extraArgs: ${args}}}' > /tmp/c.yaml; rm /etc/kubernetes/manifests/kube-scheduler.yaml`,
    );
    expect(
      await run(
        'kubeadm init phase control-plane scheduler --config /tmp/c.yaml &>/dev/null; grep -e --v= /etc/kubernetes/manifests/kube-scheduler.yaml',
      ),
    ).toBe('    - --v=\n');
  },
);

it('kubeadm checks the types of a v1beta3 file', async () => {
  const validate = (args: string): Promise<string> =>
    run(
      `echo '{apiVersion: kubeadm.k8s.io/v1beta3, kind: ClusterConfiguration, apiServer: {extraArgs: ${args}}}' > /tmp/c.yaml; kubeadm config validate --config /tmp/c.yaml 2>&1 | grep -E '^(ok|error)'`,
    );
  expect(await validate('{v: "2"}')).toBe('ok\n');
  expect(await validate('[{name: v, value: "2"}]')).toBe(
    'error: error unmarshaling configuration schema.GroupVersionKind{Group:"kubeadm.k8s.io", Version:"v1beta3", Kind:"ClusterConfiguration"}: json: cannot unmarshal array into Go struct field APIServer.apiServer.extraArgs of type map[string]string\n',
  );
});
