// Tests labs on a user's real cluster, represented by a second simulated one: object creation, refusals and cleanup.
import { beforeEach, describe, expect, it } from 'vitest';
import { readLabs } from '#app/content/labs.ts';
import { Cluster } from '#cluster/index.ts';
import { toWireFormat } from '#kubernetes/apis/fieldOrder.ts';
import type { ApiRequest, ApiResponse } from '#kubernetes/client/index.ts';
import { splitCommandLine } from '#lib/formats/shellWords.ts';
import type { Lab, LabScore } from '#practice/labs/index.ts';
import { createLabWorld } from '#practice/runner/world.ts';
import { createRealClusterStore, RealLabs, type RealServer, Session } from '#practice/session/index.ts';
import { createMemorySessionStore, type MemorySessionStore } from '#practice/session/memoryStore.ts';
import { withClusterFlags } from '#practice/walkthrough/realCluster.ts';
import { initialClusterState } from '../../labs/learner.ts';

const manifest = `apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: till, namespace: shop}
spec:
  selector: {matchLabels: {app: till}}
  template:
    metadata: {labels: {app: till}}
    spec: {containers: [{name: till, image: nginx:1.29}]}
`;

const lab: Lab = {
  id: 'tills',
  title: 'More tills',
  domain: 'workloads-scheduling',
  competency: 'x',
  difficulty: 1,
  minutes: 3,
  profile: 'standard',
  anywhere: true,
  task: 'Three tills, and a role to read them.',
  hints: ['First.'],
  prepare: ['kubectl apply -f shop.yaml', 'kubectl create clusterrole cashier --verb=get --resource=pods'],
  given: ['list.txt'],
  explanation: 'So.',
  files: { 'shop.yaml': manifest, 'list.txt': 'apple\n' },
  solution:
    'kubectl scale deployment till -n shop --replicas=3\nkubectl create clusterrole till-reader --verb=get --resource=pods\n',
  wrong: {},
  also: {},
  checks: [
    {
      id: 'runs',
      kind: 'converge',
      title: 'Three tills',
      weight: 50,
      resource: 'deployments.apps',
      namespace: 'shop',
      name: 'till',
      conditions: [{ that: 'object.status.availableReplicas == 3', expect: '3 replicas' }],
    },
    {
      id: 'role',
      kind: 'object',
      title: 'A role',
      weight: 20,
      resource: 'clusterroles.rbac.authorization.k8s.io',
      name: 'till-reader',
      conditions: [{ that: 'size(object.rules) > 0', expect: 'rules' }],
    },
    {
      id: 'same',
      kind: 'unchanged',
      title: 'The same Deployment',
      weight: 10,
      resource: 'deployments.apps',
      namespace: 'shop',
      name: 'till',
      fields: ['metadata.uid'],
    },
    {
      id: 'asks',
      kind: 'probe',
      title: 'Somebody is served',
      weight: 20,
      from: {},
      to: { service: 'till', namespace: 'shop', port: 80 },
    },
  ] as readonly object[] as Lab['checks'],
};

const admin = { kind: 'component', user: 'ada', groups: ['system:masters'] } as const;

let there: Cluster;
let store: MemorySessionStore;
let labs: RealLabs;
let session: Session;
let messages: string[];
let written: string[];
/** Intercepts selected requests. */
let refuse: (request: ApiRequest) => ApiResponse | undefined;
let server: RealServer;

const report = (text: string): void => void messages.push(text);

function type(line: string): string {
  const { stdout, stderr } = createLabWorld(there).kubectl(splitCommandLine(line).slice(1), {});
  return stdout + stderr;
}

function open(...shapes: Lab[]): void {
  store = createMemorySessionStore(shapes, initialClusterState, () => there.now);
  labs = new RealLabs(createRealClusterStore(store));
  session = new Session(createRealClusterStore(store));
}

const lines = ({ results }: LabScore): string[] =>
  results.map(({ points, findings }) =>
    [points, ...findings.map(({ expected, found }) => `${expected} | ${found}`)].join(' '),
  );

beforeEach(() => {
  there = new Cluster(initialClusterState('standard'), false);
  [messages, written, refuse] = [[], [], () => undefined];
  server = {
    kubeconfig: '/home/ada/config',
    context: 'dev',
    server: 'https://dev:6443',
    now: () => there.now,
    sleep: (milliseconds) => there.advance(there.now + milliseconds),
    transport: {
      poll: (cursor) => (there.transport as RealServer['transport']).poll(cursor),
      request(request) {
        if (
          request.method !== 'GET' &&
          !request.path.includes('authorization') &&
          !request.path.includes('authentication')
        )
          written.push(`${request.method} ${request.path}`);
        const response =
          refuse(request) ?? (there.transport as RealServer['transport']).request({ ...request, credential: admin });
        return { ...response, body: toWireFormat(response.body) };
      },
    },
  };
  open(lab);
});

describe('a lab from confirmation to cleanup', () => {
  it('the plan lists the objects to create without creating any', () => {
    expect(labs.plan('tills', server)).toMatchObject({
      user: 'ada',
      nodes: 3,
      images: ['nginx:1.29'],
      setupObjects: [
        { resource: 'namespaces', name: 'shop' },
        { resource: 'deployments.apps', namespace: 'shop', name: 'till' },
        { resource: 'clusterroles.rbac.authorization.k8s.io', name: 'cashier' },
      ],
      taskObjects: [{ resource: 'clusterroles.rbac.authorization.k8s.io', name: 'till-reader' }],
    });
    expect(written).toEqual([]);
  });

  it("is prepared, graded and removed, keeping the user's objects outside the lab", () => {
    labs.prepare(labs.plan('tills', server), server, report);
    expect(session.opened().lab.id).toBe('tills');
    expect(store.files).toEqual({ 'list.txt': 'apple\n' });
    expect(type('kubectl get namespace shop --show-labels')).toMatch(
      /cka-lab\/attempt=tills\.\w+,kubernetes.io\/metadata.name=shop,pod-security.kubernetes.io\/enforce=baseline/,
    );

    expect(messages).toEqual([
      'Waiting for the image nginx:1.29 to be pulled...',
      'Waiting for the Pods in shop to start...',
    ]);

    [written, messages] = [[], []];
    const untouched = session.check(labs.graded(server, report));
    expect(lines(untouched)).toEqual(['0 3 replicas | 1', '0 ClusterRole till-reader | it does not exist', '0']);
    expect(messages).toEqual(['Waiting for these checks: Three tills.']);
    expect(written).toEqual([]);
    expect(new Session(store).labs()).toMatchObject([{ state: 'tried' }]);

    type('kubectl scale deployment till -n shop --replicas=3');
    type('kubectl create clusterrole till-reader --verb=get --resource=pods');
    expect(session.check(labs.graded(server, report))).toMatchObject({
      points: 80,
      passed: true,
      left: [{ title: 'Somebody is served', weight: 20 }],
    });
    expect(store.readProgress()).toMatchObject({
      labs: { tills: { best: 80, attempts: 1 } },
      attempts: [{ lab: 'tills', points: 80, real: true, maxPoints: 80 }],
    });

    expect(new Session(store).labs()).toMatchObject([{ state: 'passed' }]);
    expect(store.readProgress().labs.tills?.fastest).toBeUndefined();

    expect(labs.remove(server, report)).toEqual([
      { resource: 'clusterroles.rbac.authorization.k8s.io', name: 'till-reader' },
    ]);
    expect(type('kubectl get namespace shop')).toBe('Error from server (NotFound): namespaces "shop" not found\n');
    expect(type('kubectl get clusterrole cashier till-reader -o name')).toBe(
      'clusterrole.rbac.authorization.k8s.io/till-reader\nError from server (NotFound): clusterroles.rbac.authorization.k8s.io "cashier" not found\n',
    );
    expect(labs.isOpen).toBe(false);
  });

  it('does not blame the user for what the cluster fills in', () => {
    const objects = [{ resource: 'pods', namespace: 'shop' }];
    open({
      ...lab,
      prepare: [
        ...lab.prepare,
        `kubectl run late -n shop --image=nginx:1.29 --overrides='{"spec": {"nodeSelector": {"disk": "ssd"}}}'`,
      ],
      checks: [
        ...lab.checks.filter(({ id }) => id === 'role'),
        { id: 'kept', kind: 'unchanged', title: 'The same Pods', weight: 80, objects },
      ] as object[] as Lab['checks'],
    });
    labs.prepare(labs.plan('tills', server), server, report);
    type('kubectl create clusterrole till-reader --verb=get --resource=pods');
    type('kubectl label node node01 disk=ssd');
    server.sleep(10_000);
    expect(type('kubectl get pod late -n shop -o jsonpath={.spec.nodeName}')).toBe('node01');
    expect(lines(session.check(labs.graded(server, report)))).toEqual(['20', '80']);
  });

  it('is independent of a lab open on the simulated cluster', () => {
    labs.prepare(labs.plan('tills', server), server, report);
    const here = new Session(store);
    expect(here.current()).toBeUndefined();
    here.start('tills');
    here.stop();
    expect(session.opened().lab.id).toBe('tills');
  });
});

describe('the setup waits', () => {
  /** Returns the simulated seconds that the setup takes, with these fields in the container. */
  function prepareWith(fields: string): number {
    const files = { ...lab.files, 'shop.yaml': manifest.replace('image: nginx:1.29', `image: nginx:1.29, ${fields}`) };
    open({ ...lab, files, prepare: [...lab.prepare, 'sleep 100'] });
    const startedAt = there.now;
    labs.prepare(labs.plan('tills', server), server, report);
    return (there.now - startedAt) / 1000;
  }

  it.each([
    ['fails its readiness probe', 'readinessProbe: {tcpSocket: {port: 81}}'],
    ['lacks a Secret', 'envFrom: [{secretRef: {name: missing}}]'],
    ['cannot be scheduled', 'resources: {requests: {cpu: 99}}'],
    ['crashes', 'command: [sh, -c, "sleep 1; exit 1"]'],
    ['lacks a volume', 'volumeMounts: [{name: a, mountPath: /a}]}], volumes: [{name: a, secret: {secretName: missing}'],
  ])('neither for a Pod that %s, nor for a sleep', (_, fields) => {
    expect(prepareWith(fields)).toBeLessThan(30);
  });

  it('for the default ServiceAccount of a new Namespace', () => {
    const plan = labs.plan('tills', server);
    const createdAt = there.now + 20_000;
    const early: string[] = [];
    refuse = ({ method, path }) => {
      if (there.now >= createdAt) return undefined;
      if (method === 'POST') early.push(path);
      return path.endsWith('/serviceaccounts/default') ? { code: 404, warnings: [], body: {} } : undefined;
    };
    labs.prepare(plan, server, report);
    expect(early).toEqual(['/api/v1/namespaces']);
  });

  it('for as long as an image is being pulled', () => {
    const pulledAt = there.now + 120_000;
    refuse = ({ path }) => {
      if (!path.endsWith('/shop/events') || there.now > pulledAt) return undefined;
      const [pod] = createLabWorld(there).client.list('pods', { namespace: 'shop' });
      const involvedObject = { uid: pod?.metadata.uid, fieldPath: 'spec.containers{till}' };
      return {
        code: 200,
        warnings: [],
        body: { kind: 'EventList', metadata: {}, items: [{ metadata: {}, involvedObject, reason: 'Pulling' }] },
      };
    };
    expect(prepareWith('readinessProbe: {tcpSocket: {port: 81}}')).toBeGreaterThan(120);
    expect(messages).toEqual([
      'Waiting for the image nginx:1.29 to be pulled...',
      'Waiting for the Pods in shop to start...',
    ]);
  });
});

describe('never modifies existing objects', () => {
  it.each([
    [
      'a namespace',
      'kubectl create namespace shop',
      'The Namespace shop already exists on this cluster and does not belong to this lab. No changes were made.',
    ],
    [
      'an object of the cluster',
      'kubectl create clusterrole cashier --verb=get --resource=pods',
      'The ClusterRole cashier already exists on this cluster and does not belong to this lab. No changes were made.',
    ],
    [
      'what the task asks for',
      'kubectl create clusterrole till-reader --verb=get --resource=pods',
      'The ClusterRole till-reader already exists on this cluster and does not belong to this lab. No changes were made.',
    ],
  ])('refuses if %s has the same name', (_, line, sentence) => {
    type(line);
    expect(() => labs.plan('tills', server)).toThrow(sentence);
    expect(written).toEqual([]);
  });

  it('refuses a namespace created after the confirmation', () => {
    const plan = labs.plan('tills', server);
    type('kubectl create namespace shop');
    expect(() => labs.prepare(plan, server, report)).toThrow(
      'tills could not be started. The resources that it created were deleted.',
    );
    expect(type('kubectl get all -n shop')).toBe('No resources found in shop namespace.\n');
    expect(labs.isOpen).toBe(false);
  });

  it('cleans up after a setup that fails midway', () => {
    const plan = labs.plan('tills', server);
    refuse = ({ method, path }) =>
      method === 'POST' && path.endsWith('/clusterroles')
        ? {
            code: 403,
            warnings: [],
            body: {
              kind: 'Status',
              apiVersion: 'v1',
              status: 'Failure',
              reason: 'Forbidden',
              message: 'no roles today',
              code: 403,
            },
          }
        : undefined;
    expect(() => labs.prepare(plan, server, report)).toThrow(
      'tills could not be started. The resources that it created were deleted.',
    );
    expect(messages[0]).toContain('no roles today');
    expect(type('kubectl get namespace shop')).toBe('Error from server (NotFound): namespaces "shop" not found\n');
  });

  it('cleans up later if the server becomes unreachable midway', () => {
    const plan = labs.plan('tills', server);
    refuse = ({ path }) => {
      if (path.endsWith('/clusterroles') || messages.length > 0) throw new Error('nobody answers');
      return undefined;
    };
    expect(() => labs.prepare(plan, server, report)).toThrow(
      "Could not delete the lab's resources: nobody answers. Run `cka-lab stop` to try again.",
    );
    refuse = () => undefined;
    expect(() => session.check(labs.graded(server, report))).toThrow(
      'The setup of tills was interrupted. Run `cka-lab stop` to delete its resources.',
    );
    labs.remove(server, report);
    expect(type('kubectl get namespace shop')).toBe('Error from server (NotFound): namespaces "shop" not found\n');
  });

  it('keeps an object that was recreated under the same name', () => {
    labs.prepare(labs.plan('tills', server), server, report);
    type('kubectl delete clusterrole cashier');
    type('kubectl create clusterrole cashier --verb=list --resource=pods');
    expect(labs.remove(server, report)).toEqual([
      { resource: 'clusterroles.rbac.authorization.k8s.io', name: 'cashier' },
    ]);
    expect(type('kubectl get clusterrole cashier -o name')).toBe('clusterrole.rbac.authorization.k8s.io/cashier\n');
  });

  it('does not touch a different cluster behind the same context', () => {
    labs.prepare(labs.plan('tills', server), server, report);
    refuse = ({ path }) =>
      path.endsWith('/namespaces/kube-system')
        ? { code: 200, warnings: [], body: { metadata: { uid: 'another' } } }
        : undefined;
    const sentence =
      'The context dev does not point to the cluster where the lab was started. If that cluster no longer exists, run `cka-lab stop --keep`.';
    written = [];
    expect(() => labs.remove(server, report)).toThrow(sentence);
    expect(() => session.check(labs.graded(server, report))).toThrow(sentence);
    expect(written).toEqual([]);
    labs.forget();
    expect(labs.isOpen).toBe(false);
  });
});

describe('a check and a solution on a real cluster', () => {
  it.each([
    [500, '/deployments/till'],
    [403, '/clusterroles/till-reader'],
  ])('records nothing if the server responds with %i for %s', (code, end) => {
    labs.prepare(labs.plan('tills', server), server, report);
    for (const line of lab.solution.trim().split('\n')) type(line);
    const before = structuredClone(store.readProgress());
    const body = { kind: 'Status', apiVersion: 'v1', status: 'Failure', message: 'not today', code };
    refuse = ({ path }) => (path.endsWith(end) ? { code, warnings: [], body } : undefined);

    expect(() => session.check(labs.graded(server, report))).toThrow('not today');
    expect(store.readProgress()).toEqual(before);

    refuse = () => undefined;
    expect(session.check(labs.graded(server, report)).passed).toBe(true);
  });

  it('names the cluster in the commands of the solution', () => {
    labs.prepare(labs.plan('tills', server), server, report);
    expect(session.solution().script).toBe(
      lab.solution.replaceAll('kubectl', 'kubectl --kubeconfig /home/ada/config --context dev'),
    );
  });

  it('does so in pipelines, substitutions and loops, but not in text', () => {
    const solution = `# Run kubectl get.
pod=$(kubectl get pods -o name); echo "$(kubectl get $pod) kubectl get" | kubectl apply -f -
until timeout 5 kubectl exec web -- kubectl version; do sleep 1; done
`;
    const flags = "--kubeconfig '/my config' --context dev";
    expect(
      withClusterFlags({ ...lab, solution }, { kubeconfig: '/my config', context: 'dev' }).solution,
    ).toBe(`# Run kubectl get.
pod=$(kubectl ${flags} get pods -o name); echo "$(kubectl ${flags} get $pod) kubectl get" | kubectl ${flags} apply -f -
until timeout 5 kubectl ${flags} exec web -- kubectl version; do sleep 1; done
`);
  });

  it('leaves no client of a built-in solution without the flags', () => {
    const lines = readLabs()
      .filter(({ anywhere }) => anywhere)
      .flatMap((each) => withClusterFlags(each, server).solution.split('\n'))
      .filter((line) => !line.startsWith('#'));
    expect(lines.length).toBeGreaterThan(100);
    expect(
      lines.filter((line) =>
        /(?<![\w-])(?:helm|k|kubectl) (?!--kubeconfig \/home\/ada\/config --context dev )/.test(line),
      ),
    ).toEqual([]);
  });
});

describe('operations forbidden on a real cluster', () => {
  it.each([
    ['kubectl taint nodes node01 a=b:NoSchedule', 'nodes/node01 does not belong to the lab'],
    ['kubectl delete pods -n kube-system --all', /pods\/\S+ in namespace kube-system does not belong to the lab/],
    ['kubectl run one --image=nginx:1.29', 'pods/one in namespace default does not belong to the lab'],
    [
      'kubectl create priorityclass first --value=1000',
      'priorityclasses.scheduling.k8s.io/first would affect the whole cluster',
    ],
    [
      'kubectl create clusterrolebinding all --clusterrole=view --user=ada',
      'clusterrolebindings.rbac.authorization.k8s.io/all would affect the whole cluster',
    ],
    [
      'kubectl create service nodeport till -n shop --tcp=80',
      'services/till in namespace shop would be exposed outside the cluster',
    ],
    [
      'kubectl create ingress till -n shop --rule=shop.example/=till:80',
      'ingresses.networking.k8s.io/till in namespace shop could have effects outside its namespace',
    ],
    ['kubectl delete namespace default', 'namespaces/default does not belong to the lab'],
  ])('%s', (line, why) => {
    open({ ...lab, prepare: ['kubectl create namespace shop', line] });
    expect(() => labs.plan('tills', server)).toThrow(why);
    expect(written).toEqual([]);
  });

  it('rejects a lab that is not marked as runnable anywhere', () => {
    const { anywhere: _, ...own } = lab;
    open(own);
    expect(() => labs.plan('tills', server)).toThrow('tills requires the simulated cluster.');
  });
});
