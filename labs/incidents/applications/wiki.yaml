id: wiki
profile: gw
kubernetes: current
features: [gateway, static-volume, store-deployment, limit-range]
names:
  - {ns: handbook, front: portal, back: pages, store: attachments, job: link-check}
  - {ns: gallery, front: viewer, back: albums, store: photos, job: thumbnails}
  - {ns: newsroom, front: site, back: articles, store: media, job: sitemap}
description: >-
  In namespace `__NS__`, `__FRONT__` receives requests from a Gateway and calls `__BACK__`, which reads files from
  `__STORE__`.
request:
  run: curl -sS -H Host:__NS__.example.com 172.30.1.200
  pattern: ^__STORE__ is ready
listRoutes: kubectl get gateways,httproutes,referencegrants -A
data:
  run: kubectl exec -n __NS__ service/__STORE__ -- cat /srv/files/index.txt
  pattern: ^412 files$
prepare:
  - kubectl exec -n __NS__ service/__STORE__ -- sh -c 'echo 412 files > /srv/files/index.txt'
manifest: |
  apiVersion: v1
  kind: Namespace
  metadata:
    name: __NS__
  ---
  apiVersion: v1
  kind: Namespace
  metadata:
    name: edge
  ---
  apiVersion: v1
  kind: LimitRange
  metadata: {name: defaults, namespace: __NS__}
  spec:
    limits:
      - type: Container
        default: {memory: 128Mi}
        defaultRequest: {cpu: 10m, memory: 32Mi}
  ---
  apiVersion: v1
  kind: Secret
  metadata: {name: __BACK__-token, namespace: __NS__}
  stringData: {token: 7f3a9c1e52d8}
  ---
  apiVersion: v1
  kind: PersistentVolume
  metadata: {name: __NS__-files}
  spec:
    capacity: {storage: 2Gi}
    accessModes: [ReadWriteOnce]
    persistentVolumeReclaimPolicy: Retain
    storageClassName: manual
    hostPath: {path: /srv/__NS__, type: DirectoryOrCreate}
    nodeAffinity:
      required:
        nodeSelectorTerms:
          - matchExpressions:
              - {key: kubernetes.io/hostname, operator: In, values: [node01]}
  ---
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: __STORE__-data, namespace: __NS__}
  spec:
    accessModes: [ReadWriteOnce]
    storageClassName: manual
    resources:
      requests: {storage: 2Gi}
  ---
  apiVersion: v1
  kind: ConfigMap
  metadata: {name: __STORE__-config, namespace: __NS__}
  data:
    default.conf: |
      server {
          listen 80;
          location /files/ {
              alias /srv/files/;
          }
          location / {
              return 200 "__STORE__ is ready\n";
          }
      }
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
            image: nginx:1.29
            ports:
              - {name: http, containerPort: 80}
            readinessProbe:
              tcpSocket: {port: http}
            volumeMounts:
              - {name: data, mountPath: /srv/files}
              - {name: config, mountPath: /etc/nginx/conf.d}
        volumes:
          - name: data
            persistentVolumeClaim: {claimName: __STORE__-data}
          - name: config
            configMap: {name: __STORE__-config}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: __STORE__, namespace: __NS__}
  spec:
    selector: {app: __STORE__}
    ports:
      - {name: http, port: 80, targetPort: http}
  ---
  apiVersion: v1
  kind: ConfigMap
  metadata: {name: __BACK__-config, namespace: __NS__}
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
              if ($http_x_api_token != "${API_TOKEN}") {
                  return 401 "invalid API token\n";
              }
              set $store ${STORE_HOST};
              proxy_connect_timeout 2s;
              proxy_pass http://$store;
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
        containers:
          - name: __BACK__
            image: nginxinc/nginx-unprivileged:1.29
            ports:
              - {name: http, containerPort: 8080}
            env:
              - {name: STORE_HOST, value: __STORE__.__NS__.svc.cluster.local}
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
            configMap: {name: __BACK__-config}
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
    selector: {app: __FRONT__}
    ports:
      - {name: http, port: 80, targetPort: http}
  ---
  apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata: {name: __FRONT__, namespace: __NS__}
  spec:
    minAvailable: 1
    selector:
      matchLabels: {app: __FRONT__}
  ---
  apiVersion: gateway.networking.k8s.io/v1
  kind: Gateway
  metadata: {name: public, namespace: edge}
  spec:
    gatewayClassName: edge
    listeners:
      - {name: http, protocol: HTTP, port: 80, hostname: "*.example.com"}
  ---
  apiVersion: gateway.networking.k8s.io/v1
  kind: HTTPRoute
  metadata: {name: __NS__, namespace: edge}
  spec:
    parentRefs:
      - {name: public, sectionName: http}
    hostnames: [__NS__.example.com]
    rules:
      - backendRefs:
          - {name: __FRONT__, namespace: __NS__, port: 80}
  ---
  apiVersion: gateway.networking.k8s.io/v1
  kind: ReferenceGrant
  metadata: {name: edge-routes, namespace: __NS__}
  spec:
    from:
      - {group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: edge}
    to:
      - {group: "", kind: Service, name: __FRONT__}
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
            containers:
              - name: __JOB__
                image: curlimages/curl:8.11.1
                command: [curl, -fsS, --max-time, "5", "http://__STORE__/"]
                resources:
                  requests: {cpu: 10m, memory: 32Mi}
                  limits: {memory: 128Mi}
