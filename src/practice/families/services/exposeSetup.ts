// The objects with which the goals that expose a Deployment start.
import {
  deploymentManifest,
  echoContainer,
  type Manifest,
  namespaceManifest,
  podManifest,
  serviceManifest,
} from '../manifests.ts';
import { presentItems } from '../text.ts';
import type { ExposureSpec } from './exposeSolution.ts';
import type { Server } from './server.ts';

const selectorOf = ({ name }: Server) => ({ app: name, track: 'stable' });

export function listObjects(spec: ExposureSpec): Manifest[] {
  const { name, namespace, podPort, metrics, features, hasLookalike } = spec;
  const main = { ...echoContainer(name, podPort), ports: [{ name: 'web', containerPort: podPort }] };
  const containers = presentItems([main, features.includes('metrics') && echoContainer(metrics.name, metrics.podPort)]);
  const deployment = deploymentManifest(name, namespace, { containers }, 2);
  const labels = selectorOf(spec);
  return presentItems([
    namespaceManifest(namespace),
    {
      ...deployment,
      spec: {
        replicas: 2,
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec: { containers } },
      },
    },
    podManifest(`${name}-cache`, namespace, { containers: [main] }, { ...labels, app: `${name}-cache` }),
    hasLookalike && podManifest(`${name}-debug`, namespace, { containers: [main] }, { ...labels, track: 'debug' }),
  ]);
}

export const manifestOf = (spec: ExposureSpec): Manifest =>
  serviceManifest(spec.name, spec.namespace, {
    selector: selectorOf(spec),
    ports: [{ name: 'http', port: spec.port, targetPort: spec.podPort }],
  });
