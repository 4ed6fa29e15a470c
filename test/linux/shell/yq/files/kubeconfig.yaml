apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: YWJjCg==
    server: https://10.0.0.1:6443
  name: one
contexts:
- context: {cluster: one, user: dev}
  name: dev@one
- context:
    cluster: one
    user: ops
    namespace: x
  name: ops@one
current-context: dev@one
users:
- name: dev
  user:
    client-certificate-data: YWJj
- name: ops
  user:
    token: abc
