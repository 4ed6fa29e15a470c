// The goals that expose a Deployment with a new Service, or change an existing Service.

import type { ServicePort } from '#kubernetes/apis/types.ts';
import {
  asSlight,
  constraintCheck,
  expectValue,
  objectCheck,
  protectObjects,
  selectExistingPods,
  type TaskCheck,
} from '../checks.ts';
import { deploymentTarget } from '../deployment.ts';
import type { TaskDraw } from '../draw.ts';
import { defineGoal, type TaskContent, type TaskGoal, type TaskOutline, type TaskScript } from '../family.ts';
import { type Fields, mergeFields } from '../manifests.ts';
import { defeatedPoints, requireToPass } from '../points.ts';
import { combineRequirements, type Requirement, requireFields, requireSetting } from '../requirements.ts';
import { applyFields, proofScript, taskScript } from '../scripts.ts';
import { composeTask } from '../subtasks.ts';
import { code, gradedBy, paragraph, presentItems } from '../text.ts';
import { listObjects, manifestOf } from './exposeSetup.ts';
import {
  type ExposureSpec,
  editService,
  exposeDeployment,
  type Feature,
  inspectPorts,
  type ServiceType,
  verifyService,
} from './exposeSolution.ts';
import { drawServer, protectObject, type Server, serviceDocs, serviceTarget } from './server.ts';

const targetOf = ({ name, namespace }: Server) => serviceTarget(name, namespace);
const portFields = (port: Partial<ServicePort>): Fields => ({ spec: { ports: [{ name: 'http', ...port }] } });
const allPorts = 'object.spec.ports.map(p, string(p.port) + "/" + p.protocol)';

const forbidOtherPorts = (spec: ExposureSpec): TaskCheck =>
  asSlight(
    constraintCheck(
      targetOf(spec),
      'other-ports',
      'The Service has no other ports',
      'Every port of a Service is exposed to its clients.',
      {
        that: `size(${allPorts}) <= ${spec.features.includes('metrics') ? 2 : 1}`,
        expect: 'only the required ports',
        found: allPorts,
      },
    ),
  );

const extraPortScript = (spec: ExposureSpec, fields: Fields): TaskScript =>
  proofScript(
    'extra-port',
    'other-ports',
    applyFields(manifestOf(spec), fields, portFields({ name: 'extra', port: spec.port + 1 })),
  );

/** The ID is the same for all port numbers, because saved results name the checks that a retest must have. */
const createRequestCheck = (
  { name, namespace }: Server,
  id: 'port-80' | 'port-9100',
  port: number,
  body: string,
): TaskCheck & { kind: 'probe' } => ({
  id,
  kind: 'probe',
  title: `The Service responds on port ${port}`,
  why: 'A Service forwards connections only to the target port of the ready Pods that its selector matches.',
  weight: 25,
  within: 10,
  tries: [{ from: { namespace }, to: { host: name, port, status: 200, body } }],
});

function requireMetricsPort(spec: ExposureSpec): Requirement {
  const { name, port, podPort } = spec.metrics;
  const why = 'When a Service has several ports, each of them needs a `name`.';
  const fields = (targetPort: number): Fields => portFields({ name, port, targetPort });
  const named = expectValue(
    `object.spec.ports.filter(p, p.port == ${port}).map(p, p.name)`,
    [name],
    `port ${port} named ${name}`,
  );
  return {
    id: 'metrics',
    step: `Add the port ${code(port)}, named ${code(name)}, and forward it to the port of the container ${code(name)}.`,
    explanation: why,
    checks: [
      { ...createRequestCheck(spec, 'port-9100', port, name), needs: ['endpoints'] },
      { ...objectCheck(targetOf(spec), 'metrics', 'The second port is named', why, named), weight: 8 },
    ],
    fields: fields(podPort),
    mistake: {
      comment: 'You forwarded the second port to the same port number, on which no container listens.',
      fields: fields(port),
    },
  };
}

function requirePortFeature(spec: ExposureSpec, feature: 'port-name' | 'node-port'): Requirement {
  const { port, podPort, nodePort } = spec;
  const [step, title, why, field, value, wrong, comment] =
    feature === 'port-name'
      ? ([
          `For port ${code(port)}, refer to the container port by name instead of by number.`,
          'The target port is a name',
          'A `targetPort` that is a name keeps working when the number of the container port changes.',
          'targetPort',
          'web',
          podPort,
          'You referred to the container port by its number instead of its name.',
        ] as const)
      : ([
          `Make port ${code(spec.port)} of the Service available on port ${code(nodePort)} of every node.`,
          'The Service has the required node port',
          'Without `nodePort`, the API server picks a free port between 30000 and 32767.',
          'nodePort',
          nodePort,
          nodePort + 1,
          'The Service does not have the node port that the task names.',
        ] as const);
  return requireFields(targetOf(spec), {
    id: feature,
    step,
    passage: feature === 'node-port' ? 'services#nodeport-services' : 'services#overview',
    title,
    why,
    conditions: [
      expectValue(
        `string(object.spec.ports.filter(p, p.port == ${port})[0].${field})`,
        String(value),
        `${field}: ${value}`,
      ),
    ],
    fields: portFields({ [field]: value }),
    mistake: { comment, fields: portFields({ [field]: wrong }) },
  });
}

const settings = {
  affinity: {
    path: 'spec.sessionAffinity',
    value: 'ClientIP',
    step: 'Send all connections from one client IP address to the same Pod, with the default timeout.',
    passage: 'services#send-each-client-to-the-same-pod' as const,
    title: 'Each client stays with one Pod',
    why: 'Without `sessionAffinity`, or after its timeout, each connection can go to a different Pod.',
    wrong: 'None',
    conflict: {
      condition: expectValue(
        'object.spec.?sessionAffinityConfig.?clientIP.?timeoutSeconds.orValue(10800)',
        10800,
        'the default timeout of 10800 seconds',
      ),
      mistake: {
        fields: { spec: { sessionAffinityConfig: { clientIP: { timeoutSeconds: 1 } } } },
        comment: 'The session affinity expires after one second.',
      },
    },
  },
  'source-ip': {
    path: 'spec.externalTrafficPolicy',
    value: 'Local',
    step: 'Preserve the source IP address of clients outside the cluster.',
    passage: 'services#keep-traffic-on-the-same-node' as const,
    title: 'The source IP address is preserved',
    why: 'With the `externalTrafficPolicy` Local, a node forwards only to its own Pods and does not replace the source address.',
    wrong: 'Cluster',
  },
  'node-local': {
    path: 'spec.internalTrafficPolicy',
    value: 'Local',
    step: "Send traffic from inside the cluster only to Pods on the client's node.",
    passage: 'services#keep-traffic-on-the-same-node' as const,
    title: "Internal traffic stays on the client's node",
    why: 'With the `internalTrafficPolicy` Local, kube-proxy uses only the endpoints on its own node.',
    wrong: 'Cluster',
  },
};

function requireFeature(spec: ExposureSpec, feature: Feature): Requirement {
  if (feature === 'metrics') return requireMetricsPort(spec);
  if (feature === 'port-name' || feature === 'node-port') return requirePortFeature(spec, feature);
  const { wrong, ...setting } = settings[feature];
  return requireSetting(targetOf(spec), {
    ...setting,
    wrong: [wrong, `The Service has the default of ${code(setting.path)}.`],
  });
}

/** Only an external type allows a node port or an external traffic policy. */
const requireFeatures = (spec: ExposureSpec): Requirement[] =>
  spec.features.map((feature) => {
    const requirement = requireFeature(spec, feature);
    if (feature !== 'node-port' && feature !== 'source-ip') return requirement;

    const lacksPort = feature === 'node-port' ? ` || !("${spec.port}/TCP" in ${allPorts})` : '';
    const waiting = { needs: ['type'], waitsWhile: `object.spec.type == "ClusterIP"${lacksPort}` };
    return { ...requirement, checks: presentItems(requirement.checks).map((check) => ({ ...check, ...waiting })) };
  });

function requireType(spec: ExposureSpec, step: string): Requirement {
  const { type } = spec;
  const why = {
    ClusterIP: 'A ClusterIP Service is reachable only inside the cluster.',
    NodePort: 'A NodePort Service opens the same port on every node, in addition to its cluster IP.',
    LoadBalancer: 'A LoadBalancer Service gets an external address from a controller, in addition to its cluster IP.',
  }[type];
  const check = objectCheck(
    targetOf(spec),
    'type',
    'The Service has the required type and port',
    why,
    expectValue('object.spec.type', type, `the type ${type}`),
    { that: 'object.spec.clusterIP != "None"', expect: 'a cluster IP' },
    { that: `"${spec.port}/TCP" in ${allPorts}`, expect: `the port ${spec.port}/TCP`, found: allPorts },
  );
  return { id: 'type', step, explanation: why, checks: [check], fields: { spec: { type } } };
}

const createEndpointCheck = ({ name, namespace }: Server): TaskCheck => ({
  id: 'endpoints',
  kind: 'converge',
  title: 'The Service selects exactly the Pods of the Deployment',
  why: 'A Service sends traffic to every ready Pod that matches its selector, whichever controller owns the Pod.',
  weight: 20,
  resource: 'endpointslices.discovery.k8s.io',
  namespace,
  selector: `kubernetes.io/service-name=${name}`,
  with: {
    service: serviceTarget(name, namespace),
    pods: { resource: 'pods', namespace, selector: `app=${name},track=stable,pod-template-hash` },
  },
  within: 15,
  hold: 0,
  conditions: [
    {
      that: 'size(service.spec.selector) > 0 && !("pod-template-hash" in service.spec.selector)',
      expect: 'a selector that also matches the Pods of future revisions',
      found: 'service.spec.selector',
    },
    {
      that: 'size(pods) > 0 && endpoints(objects).map(e, e.pod).distinct().sort() == pods.map(p, p.metadata.name).sort()',
      expect: `the Pods of Deployment ${name}, and no others`,
    },
  ],
});

/** No two of these ports are equal, and none is among `containerPorts`. */
function drawPorts(draw: TaskDraw): Pick<ExposureSpec, 'port' | 'metrics'> {
  const second = draw.fork('metrics');
  return {
    port: draw.fork('port').pick([80, 80, 81, 88, 8081, 8090, 8180, 9080]),
    metrics: {
      name: second.pick(['metrics', 'stats', 'telemetry', 'monitor', 'admin']),
      port: second.int(910, 919) * 10,
      podPort: second.int(9201, 9299),
    },
  };
}

function drawExposure(draw: TaskDraw, type: ServiceType, count: number): ExposureSpec {
  const pool: Feature[] = ['port-name', 'metrics', 'affinity', type === 'ClusterIP' ? 'node-local' : 'source-ip'];
  const features: Feature[] = [...(type === 'NodePort' ? (['node-port'] as const) : []), ...draw.sample(pool, count)];
  return {
    ...drawServer(draw),
    ...drawPorts(draw),
    type,
    nodePort: draw.int(301, 326) * 100 + 80,
    features,
    hasLookalike: count > 0,
  };
}

const outlineExposure = (title: string, { type, features }: ExposureSpec): TaskOutline => ({
  title,
  skills: type === 'ClusterIP' ? ['services', 'endpoints'] : ['external-services', 'services'],
  minutes: 3 + features.length,
  shape: [type, ...features],
});

/** A single node has every Pod, so the traffic policy Local cannot drop the requests of a check. */
function describeEnvironment(spec: ExposureSpec): Pick<TaskContent, 'profile' | 'namespace' | 'docs'> {
  const section = spec.features.includes('metrics')
    ? 'Multi-port Services'
    : spec.type === 'ClusterIP'
      ? 'Defining a Service'
      : `type: ${spec.type}`;
  return {
    profile: spec.type === 'LoadBalancer' ? 'ing' : 'solo',
    namespace: spec.namespace,
    docs: [serviceDocs(section)],
  };
}

function listExposureMistakes(spec: ExposureSpec, fields: Fields): TaskScript[] {
  const complete = mergeFields(manifestOf(spec), fields);
  return [
    taskScript(
      'target-port',
      `You forwarded to port ${spec.port}, on which no container listens.`,
      applyFields(complete, portFields({ targetPort: spec.port })),
    ),
    spec.hasLookalike
      ? taskScript(
          'selector',
          'You selected only by the `app` label, which also matches a debug Pod.',
          applyFields(complete).replace(/ *track: stable\n/, ''),
        )
      : taskScript(
          'selector',
          'You selected a label value that no Pod has.',
          applyFields(complete, { spec: { selector: { track: 'main' } } }),
        ),
  ];
}

export const exposeGoal = (type: ServiceType): TaskGoal =>
  defineGoal<ExposureSpec>({
    id: `expose-${type.toLowerCase()}`,
    draw: (draw, level) => drawExposure(draw, type, level === 1 ? 0 : level),
    outline: (spec) => outlineExposure(`Expose a Deployment with a ${type} Service`, spec),
    build(spec) {
      const { name, namespace, hasLookalike } = spec;
      const task = combineRequirements(
        'services#overview',
        [
          requireType(
            spec,
            `Select the current and future Pods of the Deployment ${code(name)}, and no others. Use the type ${code(type)}, and forward port ${code(spec.port)} to the port of the container ${code(name)}.`,
          ),
          ...requireFeatures(spec),
        ],
        (fields) => applyFields(manifestOf(spec), fields),
      );
      const subtask = {
        ...task,
        inspect: inspectPorts(spec),
        run: exposeDeployment(spec),
        also: [taskScript('manifest', 'Writes the manifest of the Service.', task.run)],
        explanation: paragraph(
          'A Service sends traffic to every ready Pod that matches its selector.',
          hasLookalike &&
            `The Pod ${code(`${name}-debug`)} has the same \`app\` label, so the selector needs both labels of the Deployment.`,
          requireType(spec, '').explanation,
        ),
      };
      return composeTask([subtask], {
        ...describeEnvironment(spec),
        verify: verifyService(spec),
        setup: listObjects(spec),
        lead: `In namespace ${code(namespace)}, create a Service named ${code(name)}:`,
        constraints: ['Do not add other ports.', 'Do not modify the Deployment or any existing Pod.'],
        minPoints: [
          requireToPass('port-80'),
          requireToPass(...presentItems(task.checks).flatMap(({ id }) => (id === 'type' ? [] : id))),
        ],
        hints: [
          gradedBy(
            `${code(`kubectl describe deployment ${name} -n ${namespace}`)} shows the selector and the ports. \`kubectl expose\` copies the selector.`,
            'type',
          ),
        ],
        checks: [
          { ...createRequestCheck(spec, 'port-80', spec.port, name), items: [1] },
          { ...createEndpointCheck(spec), items: [1] },
          forbidOtherPorts(spec),
          protectObjects(
            'The Deployment and the existing Pods are unchanged',
            'Other objects rely on the labels and ports of these Pods.',
            8,
            { ...deploymentTarget(name, namespace), allowRecreate: true },
            ...selectExistingPods(namespace),
          ),
        ],
        mistakes: [...listExposureMistakes(spec, task.fields), extraPortScript(spec, task.fields)],
        breaks: { 'target-port': ['port-80', 'port-name'] },
        violations: [
          taskScript(
            'labeled-pods',
            'You also added a label to the Pods of the Deployment.',
            `kubectl label pods -n ${namespace} -l track=stable exposed=true`,
          ),
        ],
      });
    },
  });

export const changeGoal = defineGoal<ExposureSpec>({
  id: 'change',
  draw: (draw, level) => ({
    ...drawExposure(draw, draw.pick(['NodePort', 'LoadBalancer']), level - 1),
    hasLookalike: false,
  }),
  outline: (spec) => outlineExposure('Make a Service reachable from outside the cluster', spec),
  build(spec) {
    const { name, namespace, type, features } = spec;
    const task = combineRequirements(
      'services#overview',
      [requireType(spec, `Change its type to ${code(type)}.`), ...requireFeatures(spec)],
      (fields) => applyFields(manifestOf(spec), fields),
    );
    const subtask = {
      ...task,
      ...(features.some((feature) => feature === 'metrics' || feature === 'port-name') && {
        inspect: inspectPorts(spec),
      }),
      run: editService(spec, features, true),
      explanation: `A Service keeps its cluster IP when it changes between ClusterIP, NodePort and LoadBalancer. ${requireType(spec, '').explanation}`,
    };
    return composeTask([subtask], {
      ...describeEnvironment(spec),
      verify: verifyService(spec),
      setup: [...listObjects(spec), manifestOf(spec)],
      context: [
        `The Service ${code(name)} in namespace ${code(namespace)} exposes the Deployment ${code(name)} on port ${code(spec.port)}, but only inside the cluster.`,
      ],
      lead: 'Update the Service:',
      constraints: [
        `Do not break port ${code(spec.port)}, or add other ports.`,
        'Do not recreate the Service, and do not modify the Deployment.',
      ],
      hints: [`${code(`kubectl edit service ${name} -n ${namespace}`)} changes the Service and keeps its cluster IP.`],
      checks: [
        { ...createRequestCheck(spec, 'port-80', spec.port, name), kept: true, weight: 10, maxPoints: defeatedPoints },
        forbidOtherPorts(spec),
        {
          id: 'same-service',
          kind: 'unchanged',
          title: 'The Service was not recreated',
          why: 'A recreated Service gets a new cluster IP, which breaks clients that have cached the old one.',
          weight: 8,
          ...targetOf(spec),
          fields: ['metadata.uid'],
        },
        protectObject(deploymentTarget(name, namespace), 'Deployment'),
      ],
      mistakes: [
        taskScript(
          'recreated',
          'You deleted and recreated the Service instead of editing it.',
          `kubectl delete service ${name} -n ${namespace}`,
          task.run,
        ),
        taskScript(
          'target-port',
          `You also changed the target port to ${spec.port}, on which no container listens.`,
          applyFields(manifestOf(spec), task.fields, portFields({ targetPort: spec.port })),
        ),
        extraPortScript(spec, task.fields),
        proofScript(
          'other-type',
          'type',
          applyFields(manifestOf(spec), task.fields, {
            spec: { type: type === 'NodePort' ? 'LoadBalancer' : 'NodePort' },
          }),
        ),
      ],
      breaks: { recreated: ['constraints'], 'target-port': ['constraints', 'port-name'] },
    });
  },
});
