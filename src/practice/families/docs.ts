// Names the sources that are available in the exam: kubernetes.io, `kubectl explain` and memory.
import type { DocsLink } from '../labs/lab.ts';

/** `path` is relative to kubernetes.io/docs. */
export const kubernetesDocs = (title: string, path: string, search: string, section?: string): DocsLink => ({
  title,
  url: `https://kubernetes.io/docs/${path}/`,
  search,
  ...(section && { section }),
});

/** For a step that writes fields which no cited example has. */
export const seeExplain = (path: string): string => `See \`kubectl explain ${path}\`.`;

/** For what neither the documentation nor a command shows. The page `exam-technique` lists it too. */
export const memorize = (subject: string): string => `Memorize ${subject}, because kubernetes.io has no example.`;

export const kubeconfigDocs: DocsLink = kubernetesDocs(
  'Configure Access to Multiple Clusters',
  'tasks/access-application-cluster/configure-access-multiple-clusters',
  'kubeconfig multiple clusters',
);
