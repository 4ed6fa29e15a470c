id: shop
profile: ing
kubernetes: current
features: [ingress, network-policy, quota, database, postgres]
names:
  - {ns: bookshop, front: storefront, back: catalog, store: catalog-db, job: sales-report}
  - {ns: tickets, front: box-office, back: booking, store: booking-db, job: settlement}
  - {ns: grocery, front: web, back: orders, store: orders-db, job: invoices}
description: >-
  In namespace `__NS__`, an Ingress sends requests to `__FRONT__`, which calls `__BACK__`. Its database is `__STORE__`.
request:
  run: curl -sS -H Host:__NS__.example.com 172.30.1.200
  pattern: ^__BACK__ is ready
listRoutes: kubectl get ingresses,ingressclasses -n __NS__
data:
  run: kubectl exec -n __NS__ service/__STORE__ -- psql -U postgres -tAc 'select customer from orders'
  pattern: ^Okafor$
isolated: ["__STORE__.__NS__:5432", "__BACK__.__NS__:80"]
prepare:
  - kubectl label namespace ingress-nginx network.example.com/role=ingress
  - >-
    kubectl exec -n __NS__ __STORE__-0 -- psql -U postgres
    -c "create table orders (id int, customer text)" -c "insert into orders values (1, 'Okafor')"
manifest: |
  apiVersion: v1
  kind: Namespace
  metadata:
    name: __NS__
  ---
  apiVersion: v1
  kind: ResourceQuota
  metadata: {name: compute, namespace: __NS__}
  spec:
    hard: {pods: "20", requests.memory: 1Gi}
  ---
  apiVersion: v1
  kind: Secret
  metadata: {name: __BACK__-token, namespace: __NS__}
  stringData: {token: 7f3a9c1e52d8}
  ---
  apiVersion: v1
  kind: Secret
  metadata: {name: __STORE__-auth, namespace: __NS__}
  stringData: {password: b81d6e04a7}
  ---
  apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: __STORE__, namespace: __NS__}
  spec:
    serviceName: __STORE__
    selector:
      matchLabels: {app: __STORE__}
    template:
      metadata:
        labels: {app: __STORE__}
      spec:
        containers:
          - name: __STORE__
            image: postgres:17
            ports:
              - {name: postgres, containerPort: 5432}
            env:
              - name: POSTGRES_PASSWORD
                valueFrom:
                  secretKeyRef: {name: __STORE__-auth, key: password}
            resources:
              requests: {cpu: 50m, memory: 128Mi}
              limits: {memory: 256Mi}
            readinessProbe:
              tcpSocket: {port: postgres}
            volumeMounts:
              - {name: data, mountPath: /var/lib/postgresql/data}
    volumeClaimTemplates:
      - metadata: {name: data}
        spec:
          accessModes: [ReadWriteOnce]
          resources:
            requests: {storage: 1Gi}
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: __STORE__, namespace: __NS__}
  spec:
    selector: {app: __STORE__}
    ports:
      - {name: postgres, port: 5432, targetPort: postgres}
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
            image: postgres:17
            command: [sh, -c, "psql -tAc \"select '__BACK__ is ready'\" > /srv/cache/status.txt"]
            env:
              - {name: PGHOST, value: __STORE__}
              - {name: PGUSER, value: postgres}
              - name: PGPASSWORD
                valueFrom:
                  secretKeyRef: {name: __STORE__-auth, key: password}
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
  apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata: {name: __FRONT__, namespace: __NS__}
  spec:
    ingressClassName: edge
    rules:
      - host: __NS__.example.com
        http:
          paths:
            - path: /
              pathType: Prefix
              backend:
                service:
                  name: __FRONT__
                  port: {number: 80}
  ---
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: {name: default-deny, namespace: __NS__}
  spec:
    podSelector: {}
    policyTypes: [Ingress]
  ---
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: {name: __FRONT__, namespace: __NS__}
  spec:
    podSelector:
      matchLabels: {app: __FRONT__}
    ingress:
      - from:
          - namespaceSelector:
              matchLabels: {network.example.com/role: ingress}
        ports:
          - port: 8080
  ---
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: {name: __BACK__, namespace: __NS__}
  spec:
    podSelector:
      matchLabels: {app: __BACK__}
    ingress:
      - from:
          - podSelector:
              matchLabels: {app: __FRONT__}
        ports:
          - port: 8080
  ---
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: {name: __STORE__, namespace: __NS__}
  spec:
    podSelector:
      matchLabels: {app: __STORE__}
    ingress:
      - from:
          - podSelector:
              matchLabels: {app: __BACK__}
          - podSelector:
              matchLabels: {app: __JOB__}
        ports:
          - port: 5432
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
                image: postgres:17
                command: [psql, -c, select version()]
                env:
                  - {name: PGHOST, value: __STORE__}
                  - {name: PGUSER, value: postgres}
                  - name: PGPASSWORD
                    valueFrom:
                      secretKeyRef: {name: __STORE__-auth, key: password}
                resources:
                  requests: {cpu: 10m, memory: 32Mi}
                  limits: {memory: 128Mi}
