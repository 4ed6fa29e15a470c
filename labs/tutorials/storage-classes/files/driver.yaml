apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata:
  name: disk.csi.example.com
spec:
  # The volumes are directories on a node, so no attach step is needed.
  attachRequired: false
  podInfoOnMount: true
  volumeLifecycleModes: [Persistent]
---
apiVersion: v1
kind: Namespace
metadata:
  name: disk-csi
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: disk-csi
  namespace: disk-csi
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: disk-csi-provisioner
rules:
  - apiGroups: ['']
    resources: [persistentvolumes]
    verbs: [get, list, watch, create, patch, update, delete]
  - apiGroups: ['']
    resources: [persistentvolumeclaims]
    verbs: [get, list, watch, update]
  - apiGroups: ['']
    resources: [events]
    verbs: [list, watch, create, update, patch]
  - apiGroups: ['']
    resources: [nodes]
    verbs: [get, list, watch]
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses, csinodes]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: disk-csi-provisioner
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: disk-csi-provisioner
subjects:
  - kind: ServiceAccount
    name: disk-csi
    namespace: disk-csi
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: disk-csi
  namespace: disk-csi
spec:
  selector:
    matchLabels: {app: disk-csi}
  template:
    metadata:
      labels: {app: disk-csi}
    spec:
      serviceAccountName: disk-csi
      containers:
        - name: csi-provisioner
          image: registry.k8s.io/sig-storage/csi-provisioner:v6.3.0
          args:
            - --csi-address=/csi/csi.sock
            - --feature-gates=Topology=true
            - --node-deployment=true
            - --strict-topology=true
            - --immediate-topology=false
          env:
            - name: NODE_NAME
              valueFrom:
                fieldRef: {fieldPath: spec.nodeName}
          volumeMounts:
            - {name: socket-dir, mountPath: /csi}
        - name: node-driver-registrar
          image: registry.k8s.io/sig-storage/csi-node-driver-registrar:v2.17.0
          args:
            - --csi-address=/csi/csi.sock
            - --kubelet-registration-path=/var/lib/kubelet/plugins/disk-csi/csi.sock
          volumeMounts:
            - {name: socket-dir, mountPath: /csi}
            - {name: registration-dir, mountPath: /registration}
        - name: driver
          image: registry.k8s.io/sig-storage/hostpathplugin:v1.17.1
          args:
            - --drivername=disk.csi.example.com
            - --endpoint=unix:///csi/csi.sock
            - --nodeid=$(NODE_NAME)
          env:
            - name: NODE_NAME
              valueFrom:
                fieldRef: {fieldPath: spec.nodeName}
          securityContext:
            privileged: true
          volumeMounts:
            - {name: socket-dir, mountPath: /csi}
            - {name: pods-dir, mountPath: /var/lib/kubelet/pods, mountPropagation: Bidirectional}
            - {name: plugins-dir, mountPath: /var/lib/kubelet/plugins, mountPropagation: Bidirectional}
            - {name: data-dir, mountPath: /csi-data-dir}
      volumes:
        - name: socket-dir
          hostPath: {path: /var/lib/kubelet/plugins/disk-csi, type: DirectoryOrCreate}
        - name: registration-dir
          hostPath: {path: /var/lib/kubelet/plugins_registry, type: Directory}
        - name: pods-dir
          hostPath: {path: /var/lib/kubelet/pods, type: DirectoryOrCreate}
        - name: plugins-dir
          hostPath: {path: /var/lib/kubelet/plugins, type: Directory}
        - name: data-dir
          hostPath: {path: /var/lib/csi-hostpath-data, type: DirectoryOrCreate}
