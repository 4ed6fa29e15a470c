// The goals `create-overlay` and `extend-overlay`: customize a base without modifying it, and apply the result.

import type { CheckCondition } from '../../labs/checks/condition.ts';
import { expectThat, type TaskCheck } from '../checks.ts';
import { showRollout } from '../deployment.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal, type TaskContent, type TaskGoal } from '../family.ts';
import { deploymentManifest, namespaceManifest, serviceManifest, toYaml } from '../manifests.ts';
import { namespaceNames, serverNames, teamNames } from '../names.ts';
import { requireToPass } from '../points.ts';
import { heredoc, onHost, script, spareScript, stepComment, taskScript, withOutput } from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code, gradedBy, paragraph, taughtIn } from '../text.ts';
import {
  advancedFeatures,
  builtLines,
  describeFeatures,
  type Feature,
  featureSections,
  type OverlayFeature,
  type OverlaySpec,
  simpleFeatures,
} from './overlayFeatures.ts';

const overlayPath = ({ environment }: OverlaySpec): string => `overlays/${environment}`;

const prefixOf = ({ hasPrefix, environment }: OverlaySpec): string => (hasPrefix ? `${environment}-` : '');

function formatOverlay(spec: OverlaySpec, features: readonly Feature[], extra = {}): string {
  const fields = features.map((feature) => describeFeatures(spec)[feature].fields);
  const patches = fields.flatMap((own) => own.patches ?? []);
  const header = {
    apiVersion: 'kustomize.config.k8s.io/v1beta1',
    kind: 'Kustomization',
    resources: ['../../base'],
    namespace: spec.namespace,
    namePrefix: prefixOf(spec) || undefined,
  };
  return toYaml(Object.assign(header, ...fields, patches.length > 0 && { patches }, extra));
}

function listBaseFiles({ app }: OverlaySpec): Record<string, string> {
  const web = {
    name: 'web',
    image: 'nginx:1.27',
    envFrom: [{ configMapRef: { name: `${app}-settings` } }],
    resources: { requests: { memory: '16Mi' } },
  };
  return {
    'base/kustomization.yaml': toYaml({
      resources: ['deployment.yaml', 'service.yaml'],
      configMapGenerator: [{ name: `${app}-settings`, literals: ['LOG_LEVEL=info', 'REGION=west'] }],
    }),
    'base/deployment.yaml': toYaml({ ...deploymentManifest(app, '', { containers: [web] }), metadata: { name: app } }),
    'base/service.yaml': toYaml({ ...serviceManifest(app, '', { ports: [{ port: 80 }] }), metadata: { name: app } }),
  };
}

const ofKind = (kind: string): string => `built.filter(o, o.kind == "${kind}")`;

/** Evaluates the expression of a feature for the objects that the overlay builds. */
const overBuilt = (expression: string): string =>
  `${ofKind('Deployment')}.map(d, ${ofKind('Service')}.map(s, [${ofKind('ConfigMap')}].map(maps, ${expression})[0])[0])[0]`;

const overLive = (expression: string): string => `[object].map(d, ${expression})[0]`;

const compare = (bind: typeof overLive, { actual, expected, expect }: OverlayFeature): CheckCondition => ({
  that: `${bind(actual)} == ${JSON.stringify(expected)}`,
  expect,
  found: bind(actual),
});

const createAppliedCheck = (namespace: string, name: string, features: readonly OverlayFeature[]): TaskCheck => ({
  id: 'applied',
  needs: ['*'],
  kind: 'converge',
  title: 'The cluster has the required settings, and the Pods are available',
  why: 'The cluster has the required settings only after a correct overlay has been applied.',
  weight: 30,
  resource: 'deployments.apps',
  namespace,
  name,
  with: { s: { resource: 'services', namespace, name }, maps: { resource: 'configmaps', namespace } },
  within: 60,
  conditions: [
    expectThat('s != null', `the Service ${name}`, 'it does not exist'),
    ...features.map((feature) => compare(overLive, feature)),
    {
      that: 'rolloutComplete(object)',
      expect: 'all replicas up to date and available',
    },
  ],
});

function listOverlayChecks(spec: OverlaySpec): TaskCheck[] {
  const { namespace, app } = spec;
  const name = prefixOf(spec) + app;
  const features = spec.features.map((feature) => ({ id: feature, ...describeFeatures(spec)[feature] }));
  const file = {
    kind: 'file',
    path: `${overlayPath(spec)}/kustomization.yaml`,
    as: 'kustomization',
    why: 'The overlay must produce each setting from the base, or a new installation from these files lacks it.',
  } as const;
  const identities =
    'built.filter(o, o.kind in ["Deployment", "Service"]).map(o, o.metadata.?namespace.orValue("no namespace") + "/" + o.metadata.name)';
  const structure = [
    {
      that: '(value.?resources.orValue([]) + value.?bases.orValue([])).exists(r, r.matches("^([.]/)*[.][.]/+[.][.]/+([.]/)*base[/.]*$"))',
      expect: 'an overlay that refers to the base',
      found: 'value.?resources.orValue([])',
    },
    {
      that: `${identities} == ["${namespace}/${name}", "${namespace}/${name}"]`,
      expect: `a Deployment and a Service named ${name} in namespace ${namespace}`,
      found: identities,
    },
  ];
  return [
    ...(spec.exists
      ? []
      : [{ ...file, id: 'overlay', title: 'The overlay builds on the base', weight: 10, conditions: structure }]),
    ...features.map((feature) => ({
      ...file,
      id: feature.id,
      needs: ['overlay'],
      title: `The overlay sets ${feature.expect}`,
      weight: 20,
      conditions: [...(spec.exists ? structure : []), compare(overBuilt, feature)],
    })),
    createAppliedCheck(namespace, name, features),
  ];
}

function listOverlayMistakes(
  { app, features, team, logLevel }: OverlaySpec,
  write: (own: readonly Feature[], extra?: object) => string,
  apply: string,
): Subtask['wrong'] {
  return [
    taskScript('not-applied', 'You wrote the overlay but did not apply it.', write(features)),
    taskScript(
      'incomplete',
      'The overlay lacks the last of the required changes.',
      write(features.slice(0, -1)),
      apply,
    ),
    taskScript(
      'reverted',
      'You changed the cluster, but did not keep the changes in the overlay.',
      write(features),
      apply,
      write([]),
    ),
    features.includes('label') &&
      taskScript(
        'selectors',
        'You also added the label to the selectors.',
        write(features, { labels: [{ pairs: { team }, includeSelectors: true }] }),
        apply,
      ),
    features.includes('config') &&
      taskScript(
        'replace',
        'You replaced the ConfigMap, which drops its other key.',
        write(features, {
          configMapGenerator: [{ name: `${app}-settings`, behavior: 'replace', literals: [`LOG_LEVEL=${logLevel}`] }],
        }),
        apply,
      ),
    spareScript('overlay', write(features, { namespace: 'default' }), apply),
  ];
}

const kustomizeDocs = ({ exists, features }: OverlaySpec) =>
  [...(exists ? [] : ['Bases and Overlays']), ...new Set(features.map((feature) => featureSections[feature]))].map(
    (section) =>
      kubernetesDocs(
        'Declarative Management of Kubernetes Objects Using Kustomize',
        'tasks/manage-kubernetes-objects/kustomization',
        'kustomize',
        section,
      ),
  );

const inspectBase = script(
  stepComment('Read the base', 'An overlay refers to its objects, images and generators by name.'),
  'cat base/kustomization.yaml',
  withOutput('cat base/deployment.yaml', '^  name:', '^[ -]+image:'),
);

const verifyOverlay = (spec: OverlaySpec): string =>
  script(
    stepComment(
      'Verify that the cluster runs the overlay',
      'Compare each entry of the file with the task. `kubectl diff` prints nothing if the live objects match it.',
    ),
    showRollout({ ...spec, app: prefixOf(spec) + spec.app }),
    withOutput(
      `cat ${overlayPath(spec)}/kustomization.yaml`,
      '^[ -]*((?:namespace|namePrefix|newTag|owner|team|include\\w+|behavior|path|memory|value): .*|LOG_LEVEL.*)',
    ),
    `kubectl diff -k ${overlayPath(spec)}`,
  );

function writeOverlay(spec: OverlaySpec): Subtask {
  const { exists, namespace, features } = spec;
  const directory = overlayPath(spec);
  const path = `${directory}/kustomization.yaml`;
  const described = features.map((feature) => describeFeatures(spec)[feature]);
  const write = (own: readonly Feature[], extra = {}): string =>
    script(!exists && `mkdir -p ${directory}`, heredoc(`cat > ${path}`, formatOverlay(spec, own, extra)));
  const apply = `kubectl apply -k ${directory}`;
  return {
    id: 'overlay',
    steps: [
      !exists &&
        gradedBy(
          `Use the existing namespace ${code(namespace)}${spec.hasPrefix ? ` and the name prefix ${code(prefixOf(spec))}` : ''}.`,
          'overlay',
        ),
      ...described.map(({ step, passage }, i) => ({ text: step, passage, checks: features.slice(i, i + 1) })),
      taughtIn('kustomize#preview-and-apply', 'Apply the overlay, and ensure that its Pods are available.'),
    ],
    passage: 'kustomize#create-an-overlay',
    breaks: {
      'not-applied': ['applied'],
      incomplete: features.slice(-1),
      reverted: features,
      selectors: ['label'],
      replace: ['config'],
    },
    checks: listOverlayChecks(spec),
    inspect: inspectBase,
    run: script(
      stepComment(
        `${exists ? 'Edit' : 'Write'} the overlay`,
        paragraph(
          ...described.map(({ note }) => note),
          described.some(({ fields }) => fields.patches) &&
            'The example keeps its patch in a file (`path`). `patch` takes the same text inline.',
        ),
        ...kustomizeDocs(spec),
      ),
      write(features),
      stepComment('Preview the result, and apply it'),
      withOutput(`kubectl kustomize ${directory}`, '^kind:', ...features.map((feature) => builtLines[feature])),
      withOutput(apply, '^deployment'),
    ),
    also: [
      features.includes('replicas') &&
        taskScript(
          'replicas-field',
          'Sets the replicas with the field `replicas` instead of a patch.',
          write(
            features.filter((feature) => feature !== 'replicas'),
            { replicas: [{ name: spec.app, count: spec.replicas }] },
          ),
          apply,
        ),
      features.includes('limit') &&
        taskScript(
          'other-unit',
          'Writes the same memory limit in KiB.',
          write(features).replace(spec.limit, `${Number.parseInt(spec.limit, 10) * 1024}Ki`),
          apply,
        ),
    ],
    wrong: listOverlayMistakes(spec, write, apply),
    hint: paragraph(...described.map(({ note }) => note)),
    explanation:
      'An overlay lists the base under `resources`, and changes the result without modifying the files of the base. The next apply resets the fields that the manifests set, and keeps other changes made with kubectl.',
  };
}

function buildOverlayTask(spec: OverlaySpec): TaskContent {
  const { exists, app, namespace } = spec;
  const directory = overlayPath(spec);
  const base = listBaseFiles(spec);
  const path = `${directory}/kustomization.yaml`;
  const files = { ...base, ...(exists && { [path]: formatOverlay(spec, []) }) };
  const subtask = writeOverlay(spec);
  return composeTask([subtask], {
    profile: 'solo',
    namespace,
    context: [
      `\`~/base\` is the Kustomize base of the application ${code(app)}.`,
      exists && `Its overlay ${code(`~/${directory}`)} is deployed in namespace ${code(namespace)}.`,
    ],
    lead: exists ? 'Change the overlay as follows:' : `Create the overlay ${code(`~/${path}`)} as follows:`,
    constraints: ['Do not modify the base.'],
    docs: kustomizeDocs(spec),
    verify: verifyOverlay(spec),
    minPoints: [requireToPass('applied')],
    hints: [`${code(`kubectl kustomize ${directory}`)} prints the result, and \`kubectl apply -k\` applies it.`],
    files,
    given: Object.keys(files),
    setup: [namespaceManifest(namespace)],
    ...(exists && {
      hostFiles: Object.keys(files).map((file) => ({ file, host: 'controlplane', path: `/tmp/deployed/${file}` })),
    }),
    prepare: [exists && onHost('controlplane', `kubectl apply -k /tmp/deployed/${directory} && rm -r /tmp/deployed`)],
    checks: [
      {
        id: 'base',
        kind: 'unchanged',
        title: 'The base is unchanged',
        why: 'All environments share the base, so a change there affects each of them.',
        weight: 10,
        paths: Object.keys(base),
      },
    ],
    violations: [
      taskScript(
        'base',
        'You also edited the base, which changes every overlay.',
        "sed -i 's/nginx:1.27/nginx:1.28/' base/deployment.yaml",
      ),
    ],
  });
}

export const kustomizeGoal = (action: 'create' | 'extend'): TaskGoal =>
  defineGoal<OverlaySpec>({
    id: `${action}-overlay`,
    draw: (draw, level) => ({
      exists: action === 'extend',
      app: draw.name(serverNames),
      namespace: draw.name(namespaceNames),
      environment: draw.pick(['prod', 'staging', 'qa']),
      hasPrefix: level > 1 && draw.chance(),
      features: [
        ...draw.sample(simpleFeatures.slice(0, level === 1 ? 3 : 4), level === 2 ? 2 : 1),
        ...draw.sample(advancedFeatures, level - 1),
      ],
      replicas: draw.int(2, 3),
      tag: draw.pick(['1.29', '1.29-alpine']),
      team: draw.name(teamNames),
      limit: draw.pick(['96Mi', '128Mi', '160Mi']),
      logLevel: draw.fork('logLevel').pick(['debug', 'trace', 'notice', 'warn', 'error', 'fatal']),
    }),
    outline: ({ exists, features, hasPrefix }) => ({
      title: `${exists ? 'Update' : 'Create'} a Kustomize overlay`,
      skills: ['kustomize'],
      minutes: (exists ? 2 : 3) + 2 * features.length,
      shape: [...features, hasPrefix && !exists && 'prefix'],
    }),
    build: buildOverlayTask,
  });
