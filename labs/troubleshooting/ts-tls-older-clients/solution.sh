# Reproduce the failure
# The server rejects the protocol version.
ssh controlplane curl -sSk --tls-max 1.2 https://controlplane:__PORT__ 2>&1

# Find the TLS settings in the ConfigMaps
# The `server` block in `tollgate-site` overrides the `http` block in `tollgate-main`.
ssh controlplane kubectl describe configmaps -n __NS__
#> ^Name: +tollgate|http \{|server \{|ssl_protocols

# Allow TLS 1.2 in the server block
# Do not delete the line, because the server would then inherit TLS 1.0 and TLS 1.1.
ssh controlplane "kubectl get configmap tollgate-site -n __NS__ -o yaml | sed 's/ssl_protocols TLSv1.3/ssl_protocols TLSv1.2 TLSv1.3/' | kubectl replace -f -"

# Restart NGINX
# It reads its configuration only when it starts or reloads.
ssh controlplane kubectl rollout restart deployment tollgate -n __NS__
ssh controlplane kubectl rollout status deployment tollgate -n __NS__
#> successfully

# Verify that TLS 1.2 and TLS 1.3 work, and that no older version is allowed
# A failed request with TLS 1.1 proves nothing, because current clients refuse that version themselves. Read the directive of the `server` block instead.
sleep 5
ssh controlplane curl -sSk --tls-max 1.2 https://controlplane:__PORT__
ssh controlplane curl -sSk --tlsv1.3 https://controlplane:__PORT__
ssh controlplane "kubectl describe configmap tollgate-site -n __NS__ | grep ssl_protocols"
