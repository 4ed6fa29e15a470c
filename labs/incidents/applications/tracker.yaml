id: tracker
profile: standard
kubernetes: current
features: [node-port, database, redis, store-deployment, api-client, pod-security]
names:
  - {ns: parcels, front: tracking, back: shipments, store: shipments-kv, job: inventory}
  - {ns: transit, front: departures, back: timetable, store: timetable-kv, job: audit}
  - {ns: weather, front: dashboard, back: readings, store: readings-kv, job: census}
description: >-
  In namespace `__NS__`, `__FRONT__` receives requests on a node port and calls `__BACK__`. Its database is `__STORE__`.
request:
  run: curl -sS controlplane:30080
  pattern: ^__BACK__ is ready
listRoutes: kubectl get pods -n kube-system -l k8s-app=kube-proxy -o wide
data:
  run: kubectl exec -n __NS__ service/__STORE__ -- redis-cli get last-id
  pattern: ^58213$
prepare:
  - kubectl exec -n __NS__ service/__STORE__ -- redis-cli set last-id 58213
manifest: |
  apiVersion: v1
  kind: Namespace
  metadata:
    name: __NS__
    labels: {pod-security.kubernetes.io/enforce: baseline}
  ---
  apiVersion: v1
  kind: Secret
  metadata: {name: __BACK__-token, namespace: __NS__}
  stringData: {token: 7f3a9c1e52d8}
  ---
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: __STORE__-data, namespace: __NS__}
  spec:
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 1Gi}
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: __STORE__, namespace: __NS__}
  spec:
    strategy: {type: Recreate}
    selector:
      matchLabels: {app: __STORE__}
    template:
      metadata:
        labels: {app: __STORE__}
      spec:
        containers:
          - name: __STORE__
            image: redis:7.4
            ports:
              - {name: redis, containerPort: 6379}
            resources:
              requests: {cpu: 20m, memory: 64Mi}
              limits: {memory: 128Mi}
            readinessProbe:
              tcpSocket: {port: redis}
            volumeMounts:
              - {name: data, mountPath: /data}
        volumes:
          - name: data
            persistentVolumeClaim: {claimName: __STORE__-data}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: __STORE__, namespace: __NS__}
  spec:
    selector: {app: __STORE__}
    ports:
      - {name: redis, port: 6379, targetPort: redis}
  ---
  apiVersion: v1
  kind: ConfigMap
  metadata: {name: __BACK__-config, namespace: __NS__}
  data:
    default.conf.template: |
      server {
          listen 8080;
          location /healthz {
              access_log off;
              return 200 "ok\n";
          }
          location / {
              if ($http_x_api_token != "${API_TOKEN}") {
                  return 401 "invalid API token\n";
              }
              root /srv/cache;
              index status.txt;
          }
      }
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: __BACK__, namespace: __NS__}
  spec:
    replicas: 1
    selector:
      matchLabels: {app: __BACK__}
    template:
      metadata:
        labels: {app: __BACK__}
      spec:
        initContainers:
          - name: warm-cache
            image: redis:7.4
            command: [sh, -c, 'redis-cli -h "$REDIS_HOST" ping && echo __BACK__ is ready > /srv/cache/status.txt']
            env:
              - {name: REDIS_HOST, value: __STORE__}
            resources:
              requests: {cpu: 10m, memory: 32Mi}
              limits: {memory: 64Mi}
            volumeMounts:
              - {name: cache, mountPath: /srv/cache}
        containers:
          - name: __BACK__
            image: nginxinc/nginx-unprivileged:1.29
            ports:
              - {name: http, containerPort: 8080}
            env:
              - name: API_TOKEN
                valueFrom:
                  secretKeyRef: {name: __BACK__-token, key: token}
            resources:
              requests: {cpu: 20m, memory: 32Mi}
              limits: {memory: 64Mi}
            readinessProbe:
              httpGet: {path: /healthz, port: http}
            livenessProbe:
              httpGet: {path: /healthz, port: http}
            volumeMounts:
              - {name: config, mountPath: /etc/nginx/templates}
              - {name: cache, mountPath: /srv/cache}
        volumes:
          - name: config
            configMap: {name: __BACK__-config}
          - name: cache
            emptyDir: {}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: __BACK__, namespace: __NS__}
  spec:
    selector: {app: __BACK__}
    ports:
      - {name: http, port: 80, targetPort: http}
  ---
  apiVersion: v1
  kind: ConfigMap
  metadata: {name: __FRONT__-config, namespace: __NS__}
  data:
    default.conf.template: |
      server {
          listen 8080;
          resolver ${NGINX_LOCAL_RESOLVERS} valid=5s;
          location /healthz {
              access_log off;
              return 200 "ok\n";
          }
          location / {
              set $backend ${BACKEND_HOST};
              proxy_set_header X-Api-Token ${API_TOKEN};
              proxy_connect_timeout 2s;
              proxy_pass http://$backend;
          }
      }
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: __FRONT__, namespace: __NS__}
  spec:
    replicas: 2
    selector:
      matchLabels: {app: __FRONT__}
    template:
      metadata:
        labels: {app: __FRONT__}
      spec:
        containers:
          - name: __FRONT__
            image: nginxinc/nginx-unprivileged:1.29
            ports:
              - {name: http, containerPort: 8080}
            env:
              - {name: BACKEND_HOST, value: __BACK__.__NS__.svc.cluster.local}
              - {name: NGINX_ENTRYPOINT_LOCAL_RESOLVERS, value: "true"}
              - name: API_TOKEN
                valueFrom:
                  secretKeyRef: {name: __BACK__-token, key: token}
            resources:
              requests: {cpu: 20m, memory: 32Mi}
              limits: {memory: 64Mi}
            readinessProbe:
              httpGet: {path: /healthz, port: http}
            livenessProbe:
              httpGet: {path: /healthz, port: http}
            volumeMounts:
              - {name: config, mountPath: /etc/nginx/templates}
        volumes:
          - name: config
            configMap: {name: __FRONT__-config}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: __FRONT__, namespace: __NS__}
  spec:
    type: NodePort
    selector: {app: __FRONT__}
    ports:
      - {name: http, port: 80, targetPort: http, nodePort: 30080}
  ---
  apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata: {name: __FRONT__, namespace: __NS__}
  spec:
    minAvailable: 1
    selector:
      matchLabels: {app: __FRONT__}
  ---
  apiVersion: v1
  kind: ServiceAccount
  metadata: {name: __JOB__, namespace: __NS__}
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: __JOB__, namespace: __NS__}
  rules:
    - {apiGroups: [""], resources: [pods], verbs: [get, list]}
    - {apiGroups: [apps], resources: [deployments], verbs: [get, list]}
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: __JOB__, namespace: __NS__}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: __JOB__}
  subjects:
    - {kind: ServiceAccount, name: __JOB__, namespace: __NS__}
  ---
  apiVersion: batch/v1
  kind: CronJob
  metadata: {name: __JOB__, namespace: __NS__}
  spec:
    schedule: "17 * * * *"
    jobTemplate:
      spec:
        backoffLimit: 1
        template:
          metadata:
            labels: {app: __JOB__}
          spec:
            restartPolicy: Never
            serviceAccountName: __JOB__
            containers:
              - name: __JOB__
                image: registry.k8s.io/kubectl:v__K8S_VERSION__
                args: [get, "deployments,pods"]
                resources:
                  requests: {cpu: 10m, memory: 32Mi}
                  limits: {memory: 128Mi}
