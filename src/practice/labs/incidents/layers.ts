// The layers in which faults occur, and how to inspect each one.

interface LayerGuide {
  /** The second hint: where to look and why. */
  advice: string;
  /** A command that gives an overview of the layer. It shows more than that of any symptom. */
  overview: string;
}

/** In the order of diagnosis: each layer depends on those before it. */
const faultLayers = {
  'control-plane': {
    advice:
      'Look at the control plane. Its components are static Pods, so `crictl` and the kubelet journal on `controlplane` show their state even when `kubectl` does not work.',
    overview: 'ssh controlplane sudo crictl ps -a',
  },
  certificates: {
    advice:
      'Look at how the components authenticate to each other. Search their logs for TLS errors, and compare the certificates and keys that they use with those in `/etc/kubernetes/pki`.',
    overview: 'ssh controlplane sudo kubeadm certs check-expiration',
  },
  node: {
    advice:
      'Look at the nodes. Read their conditions, then check the kubelet and its journal, the disk, the kernel settings and the firewall on each host.',
    overview: 'kubectl describe node __NODE__',
  },
  runtime: {
    advice:
      'Look at what the kubelet needs to start a Pod: the container runtime and the network plugin. Find out whether the failures are limited to one node.',
    overview: 'kubectl get pods -A -o wide',
  },
  dns: {
    advice:
      'Look at name resolution. Follow a lookup from the `/etc/resolv.conf` of a Pod through the `kube-dns` Service to the CoreDNS Pods and their logs.',
    overview: 'kubectl get pods,endpointslices -n kube-system -l k8s-app=kube-dns',
  },
  policy: {
    advice:
      'Look at the policies that apply to the namespace. Admission errors appear in the Events of the controller that creates the Pods, whereas a NetworkPolicy drops traffic silently.',
    overview: 'kubectl get replicasets,networkpolicies,resourcequotas,limitranges -n __NS__',
  },
  scheduler: {
    advice:
      'Look at where Pods are allowed to run and when they are allowed to move. Compare what the Pods require with what the nodes offer.',
    overview: 'kubectl get nodes,pods,poddisruptionbudgets -n __NS__ -o wide',
  },
  rbac: {
    advice:
      'Look at identities and permissions. Find out which ServiceAccount the workload uses, and test its access with `kubectl auth can-i --as`.',
    overview: 'kubectl get serviceaccounts,roles,rolebindings -n __NS__ -o wide',
  },
  storage: {
    advice:
      'Look at the volumes. Follow each one from the Pod to its source, such as a PersistentVolumeClaim, its PersistentVolume and its StorageClass.',
    overview: 'kubectl get pvc,pv,storageclasses -A',
  },
  services: {
    advice:
      'Look at the path of a request. At each hop, compare the names, selectors and ports with those of the next hop, and test the hop with `curl`.',
    overview: '__LIST_ROUTES__\nkubectl get services,endpointslices -n __NS__ -o wide',
  },
  workloads: {
    advice:
      'Look at the workloads of the application. For a Pod that is not healthy, read its Events first, and then the logs of its current and previous containers.',
    overview: 'kubectl get events -n __NS__ --field-selector type=Warning',
  },
} as const satisfies Record<string, LayerGuide>;

export type FaultLayer = keyof typeof faultLayers;

/** The faults of the control plane with these symptoms are in API objects, of which `crictl` shows nothing. */
const apiGuides: Readonly<Record<string, LayerGuide>> = {
  metrics: {
    advice:
      'Look at the metrics API. An APIService forwards its requests to a Service, and that to the Pods of metrics-server.',
    overview: 'kubectl get pods,services,endpointslices -n kube-system -l k8s-app=metrics-server',
  },
  logs: {
    advice:
      'Look at how the API server reaches the kubelets. It requests the logs with an identity of its own, which needs a permission.',
    overview: 'kubectl get clusterrolebindings -o wide',
  },
};

/** A CronJob can fail without any Pod or Event. */
const jobGuide: LayerGuide = {
  advice: 'Look at the CronJob itself: its schedule, its limits, and the template from which it creates each Job.',
  overview: 'kubectl describe cronjob __JOB__ -n __NS__',
};

/** If only new Services fail, their objects are all correct. */
const proxyGuide: LayerGuide = {
  advice: 'Look at kube-proxy. It must run on every node, where it turns each Service into packet rules.',
  overview: 'kubectl get daemonsets,pods -n kube-system -l k8s-app=kube-proxy -o wide',
};

export function guideOf({ layer, symptom }: { layer: FaultLayer; symptom: string }): LayerGuide {
  if (layer === 'workloads' && symptom === 'job') return jobGuide;
  if (layer === 'services' && symptom === 'network') return proxyGuide;
  return (layer === 'control-plane' ? apiGuides[symptom] : undefined) ?? faultLayers[layer];
}

export const faultLayerNames = Object.keys(faultLayers) as FaultLayer[];

/** The skills of a fault that does not list its own. */
export const layerSkills: Readonly<Record<FaultLayer, readonly string[]>> = {
  'control-plane': ['apiserver', 'static-pods'],
  certificates: ['certificates'],
  node: ['node-health', 'kubelet'],
  runtime: ['node-health', 'extension-interfaces'],
  dns: ['dns-failures'],
  policy: ['inspect-resources'],
  scheduler: ['pod-failures', 'pod-placement'],
  rbac: ['container-logs', 'rbac'],
  storage: ['inspect-resources', 'persistent-volumes'],
  services: ['service-failures', 'services'],
  workloads: ['pod-failures'],
};
