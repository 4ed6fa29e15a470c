// The changes that a task can require of a Kustomize overlay.
import type { PassageId } from '../../labs/pages/references.ts';
import { normalizeQuantity } from '../checks.ts';
import { toYaml } from '../manifests.ts';
import { code } from '../text.ts';

export const simpleFeatures = ['replicas', 'image', 'annotation', 'label'] as const;

export const advancedFeatures = ['limit', 'service', 'config'] as const;

export type Feature = (typeof simpleFeatures)[number] | (typeof advancedFeatures)[number];

export interface OverlaySpec {
  exists: boolean;
  app: string;
  namespace: string;
  environment: string;
  hasPrefix: boolean;
  features: Feature[];
  replicas: number;
  tag: string;
  team: string;
  limit: string;
  logLevel: string;
}

export interface OverlayFeature {
  passage: PassageId;
  step: string;
  /** The fields of the kustomization. */
  fields: { patches?: unknown[]; [field: string]: unknown };
  /** `d` is the Deployment, `s` the Service, and `maps` the list of ConfigMaps. */
  actual: string;
  expected: unknown;
  expect: string;
  note: string;
}

const container = 'd.spec.template.spec.containers.filter(c, c.name == "web")[0]';

const createPatch = (name: string, kind: string, path: string, value: unknown) => ({
  patches: [{ target: { kind, name }, patch: toYaml([{ op: 'add', path, value }]) }],
});

const readAll = (objects: string, field: string, key: string): string =>
  `[${objects}].map(o, o.?kind.orValue("Pods") + ": " + o.metadata.?${field}[?"${key}"].orValue("not set"))`;

const readMemory = (kind: 'limit' | 'request', required: string): string =>
  normalizeQuantity(`${container}.?resources.?${kind}s.?memory.orValue("no ${kind}")`, required);

function describeConfigFeature(app: string, logLevel: string): OverlayFeature {
  return {
    step: `Set \`LOG_LEVEL\` to ${code(logLevel)} in the generated ConfigMap, and keep its other key.`,
    passage: 'kustomize#other-fields',
    fields: {
      configMapGenerator: [{ name: `${app}-settings`, behavior: 'merge', literals: [`LOG_LEVEL=${logLevel}`] }],
    },
    actual: `maps.filter(m, m.metadata.name == ${container}.envFrom[0].configMapRef.name).map(m, ["LOG_LEVEL", "REGION"].map(k, k + "=" + m.data[?k].orValue("(not set)"))).flatten()`,
    expected: [`LOG_LEVEL=${logLevel}`, 'REGION=west'],
    expect: `LOG_LEVEL=${logLevel} and REGION=west in the ConfigMap that the Pods use`,
    note: 'A `configMapGenerator` with the same name and `behavior: merge` overrides single keys of the base. Memorize `behavior`, because kubernetes.io has no example.',
  };
}

export function describeFeatures({
  app,
  replicas,
  tag,
  team,
  limit,
  logLevel,
}: OverlaySpec): Record<Feature, OverlayFeature> {
  return {
    replicas: {
      step: `Run ${replicas} replicas.`,
      passage: 'kustomize#create-an-overlay',
      fields: createPatch(app, 'Deployment', '/spec/replicas', replicas),
      actual: 'd.spec.replicas',
      expected: replicas,
      expect: `${replicas} replicas`,
      note: 'An entry in `patches` sets the replicas. It selects the Deployment by its name in the base.',
    },
    image: {
      step: `Use the image ${code(`nginx:${tag}`)}.`,
      passage: 'kustomize#create-an-overlay',
      fields: { images: [{ name: 'nginx', newTag: tag }] },
      actual: 'd.spec.template.spec.containers.map(c, shortImage(c.image))',
      expected: [`nginx:${tag}`],
      expect: `the image nginx:${tag}`,
      note: '`images` matches the name of the image, not of the container.',
    },
    annotation: {
      step: `Add the annotation ${code(`owner=${team}`)} to the Deployment and the Service.`,
      passage: 'kustomize#other-fields',
      fields: { commonAnnotations: { owner: team } },
      actual: readAll('d, s', 'annotations', 'owner'),
      expected: ['Deployment', 'Service'].map((kind) => `${kind}: ${team}`),
      expect: `the annotation owner=${team} on the Deployment and the Service`,
      note: '`commonAnnotations` annotates all resources.',
    },
    label: {
      step: `Add the label ${code(`team=${team}`)} to the Deployment, its Pods and the Service, but not to any selector.`,
      passage: 'kustomize#other-fields',
      fields: { labels: [{ pairs: { team }, includeTemplates: true }] },
      actual: `${readAll('d, d.spec.template, s', 'labels', 'team')} + ("team" in s.spec.selector || requirements(d.spec.selector).exists(e, e.key == "team") ? ["also in a selector"] : [])`,
      expected: ['Deployment', 'Pods', 'Service'].map((kind) => `${kind}: ${team}`),
      expect: `the label team=${team} on the Deployment, its Pods and the Service, but in no selector`,
      note: '`labels` with `includeTemplates: true` also labels the Pods. Memorize it, because kubernetes.io does not mention it. `commonLabels` would change the selectors too.',
    },
    limit: {
      step: `Set the container's memory limit to ${code(limit)}, and keep its requests.`,
      passage: 'kustomize#other-fields',
      fields: createPatch(app, 'Deployment', '/spec/template/spec/containers/0/resources/limits', { memory: limit }),
      actual: `[${readMemory('limit', limit)}, ${readMemory('request', '16Mi')}]`,
      expected: [limit, '16Mi'],
      expect: `a memory limit of ${limit} and a request of 16Mi`,
      note: 'Resource limits have no field of their own in a kustomization, so they need an entry in `patches`.',
    },
    service: {
      step: 'Change the type of the Service to `NodePort`.',
      passage: 'kustomize#other-fields',
      fields: createPatch(app, 'Service', '/spec/type', 'NodePort'),
      actual: 's.spec.?type.orValue("ClusterIP")',
      expected: 'NodePort',
      expect: 'a Service of type NodePort',
      note: 'An entry in `patches` changes the type of the Service.',
    },
    config: describeConfigFeature(app, logLevel),
  };
}

/** The section of the page on Kustomize that has the closest example. */
export const featureSections: Record<Feature, string> = {
  replicas: 'Customizing',
  image: 'Customizing',
  annotation: 'Setting cross-cutting fields',
  label: 'Setting cross-cutting fields',
  limit: 'Customizing',
  service: 'Customizing',
  config: 'configMapGenerator',
};

/** The lines of the built manifests that show each feature. */
export const builtLines: Record<Feature, string> = {
  replicas: '^  replicas:',
  image: 'image:',
  annotation: '^    owner:',
  label: '^ +team:',
  limit: 'limits:|requests:|memory:',
  service: 'type:',
  config: 'LOG_LEVEL|REGION',
};
