// Exposes the API server to other programs on the user's machine: over HTTPS (`cka-lab serve`), and through `kubectl
// proxy` and `kubectl port-forward`.
export { type HttpsServerHandle, serveHttps } from './https.ts';
export { buildLocalKubeconfig, findOtherCurrentContext, mergeIntoKubeconfig } from './kubeconfig.ts';
export type { ClusterLeaseHolder } from './turnQueue.ts';
