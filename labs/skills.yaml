# The skills that labs, drills, incident faults, tutorials and documentation pages name in their `skills` lists.
# Skills are grouped by the domains and competencies of the CKA curriculum. docs/readiness.md explains how they are used.
troubleshooting:
  Troubleshoot clusters and nodes:
    inspect-resources: Inspect objects and events
    pod-failures: Troubleshoot failing Pods
    kubelet: Troubleshoot the kubelet
    node-health: Troubleshoot hosts and runtimes
  Troubleshoot cluster components:
    apiserver: Troubleshoot the API server
    etcd: Troubleshoot etcd
    scheduler-controllers: Troubleshoot the scheduler and controllers
    certificates: Cluster certificates
  Monitor cluster and application resource usage:
    resource-usage: Monitor resource usage
    output-formats: JSONPath, columns and sorting
  Manage and evaluate container output streams:
    container-logs: Read container logs
    crictl: Inspect containers with crictl
  Troubleshoot services and networking:
    service-failures: Troubleshoot Services
    dns-failures: Troubleshoot DNS
    node-networking: Troubleshoot kube-proxy and the CNI

cluster-architecture:
  Manage role based access control (RBAC):
    rbac: Roles and bindings
    service-accounts: ServiceAccounts
    kubeconfig: Users and kubeconfig files
  Prepare underlying infrastructure for installing a Kubernetes cluster:
    host-preparation: Prepare hosts for kubeadm
  Create and manage Kubernetes clusters using kubeadm:
    kubeadm: Create and join clusters with kubeadm
    static-pods: Static Pods and control plane flags
  Manage the lifecycle of Kubernetes clusters:
    cluster-upgrade: Upgrade a cluster
    node-maintenance: Cordon and drain nodes
    etcd-backup: Back up and restore etcd
  Implement and configure a highly-available control plane:
    high-availability: Highly available control planes
  Use Helm and Kustomize to install cluster components:
    helm: Helm
    kustomize: Kustomize
  Understand extension interfaces (CNI, CSI, CRI, etc.):
    extension-interfaces: CNI, CSI and CRI
  Understand CRDs, install and configure operators:
    crds: CRDs and operators
    api-discovery: Explore the API with kubectl explain

services-networking:
  Understand connectivity between Pods:
    pod-connectivity: Pod-to-Pod connectivity
  Define and enforce Network Policies:
    network-policies: NetworkPolicies for ingress
    egress-policies: NetworkPolicies for egress
  Use ClusterIP, NodePort, LoadBalancer service types and endpoints:
    services: ClusterIP Services
    external-services: NodePort and LoadBalancer Services
    endpoints: Endpoints and headless Services
  Use the Gateway API to manage Ingress traffic:
    gateways: Gateways
    http-routes: HTTPRoutes
  Know how to use Ingress controllers and Ingress resources:
    ingress: Ingress
  Understand and use CoreDNS:
    coredns: Configure CoreDNS
    service-dns: DNS for Services and Pods

workloads-scheduling:
  Understand application deployments and how to perform rolling update and rollbacks:
    deployments: Create and scale Deployments
    rollouts: Rolling updates and rollbacks
  Use ConfigMaps and Secrets to configure applications:
    configmaps: ConfigMaps
    secrets: Secrets
  Configure workload autoscaling:
    autoscaling: Pod autoscaling
  Understand the primitives used to create robust, self-healing, application deployments:
    pods: Pods and sidecar containers
    manifests: Write and edit manifests
    probes: Container probes
    jobs: Jobs and CronJobs
    daemonsets-statefulsets: DaemonSets and StatefulSets
  Configure Pod admission and scheduling (limits, node affinity, etc.):
    resources: Requests, limits and quotas
    pod-placement: Affinity, spread and priority
    taints: Taints and tolerations
    pod-security: Pod security and admission

storage:
  Implement storage classes and dynamic volume provisioning:
    storage-classes: StorageClasses and provisioning
  Configure volume types, access modes and reclaim policies:
    volumes: Volume types and mounts
    access-modes: Access modes
    reclaim-policies: Reclaim policies
  Manage persistent volumes and persistent volume claims:
    persistent-volumes: PersistentVolumes and PVCs
