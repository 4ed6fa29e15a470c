// Builds the links to kubernetes.io.
import type { DocsLink } from '../labs/lab.ts';

/** `path` is relative to kubernetes.io/docs. */
export const kubernetesDocs = (title: string, path: string, search: string, section?: string): DocsLink => ({
  title,
  url: `https://kubernetes.io/docs/${path}/`,
  search,
  ...(section && { section }),
});

export const kubeconfigDocs: DocsLink = kubernetesDocs(
  'Configure Access to Multiple Clusters',
  'tasks/access-application-cluster/configure-access-multiple-clusters',
  'kubeconfig multiple clusters',
);
