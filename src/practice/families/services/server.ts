// The server application that the goals of the family expose or look up.
import type { DocsLink } from '../../labs/lab.ts';
import { type NamedTarget, protectObjects, type TaskCheck } from '../checks.ts';
import { kubernetesDocs } from '../docs.ts';
import type { TaskDraw } from '../draw.ts';
import { echoContainer, type Manifest, podManifest } from '../manifests.ts';
import { containerPorts, namespaceNames, serverNames } from '../names.ts';

export interface Server {
  name: string;
  namespace: string;
  podPort: number;
}

export const drawServer = (draw: TaskDraw): Server => ({
  name: draw.name(serverNames),
  namespace: draw.name(namespaceNames),
  podPort: draw.pick(containerPorts),
});

export const serverPod = ({ name, namespace, podPort }: Server): Manifest =>
  podManifest(name, namespace, { containers: [echoContainer(name, podPort)] });

export const serviceTarget = (name: string, namespace: string): NamedTarget => ({
  resource: 'services',
  namespace,
  name,
});

/** Grades "Do not modify" for one object. */
export const protectObject = (target: NamedTarget, kind: string): TaskCheck =>
  protectObjects(`The ${kind} is unchanged`, 'Changing it can interrupt the application.', 8, {
    ...target,
    allowRecreate: true,
  });

export const serviceDocs = (section: string): DocsLink =>
  kubernetesDocs('Service', 'concepts/services-networking/service', 'service', section);

export const dnsDocs = (section: string): DocsLink =>
  kubernetesDocs(
    'DNS for Services and Pods',
    'concepts/services-networking/dns-pod-service',
    'dns for services and pods',
    section,
  );
