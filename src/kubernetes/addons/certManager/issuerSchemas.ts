// The fields of cert-manager's Issuer and ClusterIssuer, in the format of schemaOutline.ts.

export const serviceAccountReference = `
audiences []string: Further audiences of the token.
name! string: The name of the ServiceAccount.`;

export const solver = `
dns01 object: Solves challenges by creating a DNS TXT record.
  acmeDNS object: Uses an acme-dns server.
    accountSecretRef! secretRef: The Secret entry with the account.
    host! string: The address of the server.
  akamai object: Uses Akamai Edge DNS.
    accessTokenSecretRef! secretRef: The Secret entry with the access token.
    clientSecretSecretRef! secretRef: The Secret entry with the client secret.
    clientTokenSecretRef! secretRef: The Secret entry with the client token.
    serviceConsumerDomain! string: The hostname of the API.
  azureDNS object: Uses Azure DNS.
    clientID string: The client ID of the service principal.
    clientSecretSecretRef secretRef: The Secret entry with the password of the service principal.
    environment string: The Azure cloud. Defaults to AzurePublicCloud.
    hostedZoneName string: The name of the DNS zone.
    managedIdentity object: The managed identity to use instead of a service principal.
      clientID string: The client ID of the identity.
      resourceID string: The resource ID of the identity.
      tenantID string: The tenant of the identity.
    resourceGroupName! string: The resource group of the DNS zone.
    subscriptionID! string: The subscription of the DNS zone.
    tenantID string: The tenant of the service principal.
  cloudDNS object: Uses Google Cloud DNS.
    hostedZoneName string: The name of the DNS zone.
    project! string: The project of the DNS zone.
    serviceAccountSecretRef secretRef: The Secret entry with the key of the service account.
  cloudflare object: Uses Cloudflare.
    apiKeySecretRef secretRef: The Secret entry with the API key.
    apiTokenSecretRef secretRef: The Secret entry with the API token.
    email string: The email address of the account, which an API key requires.
  cnameStrategy None|Follow: Whether CNAME records are followed to find the zone.
  digitalocean object: Uses DigitalOcean DNS.
    tokenSecretRef! secretRef: The Secret entry with the API token.
  rfc2136 object: Uses dynamic DNS updates (RFC 2136).
    nameserver! string: The address of the authoritative DNS server.
    tsigAlgorithm string: The algorithm of the TSIG key.
    tsigKeyName string: The name of the TSIG key.
    tsigSecretSecretRef secretRef: The Secret entry with the TSIG key.
  route53 object: Uses Amazon Route 53.
    accessKeyID string: The access key ID.
    accessKeyIDSecretRef secretRef: The Secret entry with the access key ID.
    auth object: Authenticates without an access key.
      kubernetes! object: Assumes the role with a ServiceAccount token.
        serviceAccountRef! serviceAccountRef: The ServiceAccount whose token is used.
    hostedZoneID string: The ID of the hosted zone.
    region string: The AWS region.
    role string: The ARN of the role to assume.
    secretAccessKeySecretRef secretRef: The Secret entry with the secret access key.
  webhook object: Uses an external solver.
    config any: The configuration that is passed to the solver.
    groupName! string: The API group of the solver.
    solverName! string: The name of the solver.
http01 object: Solves challenges by serving a file over HTTP. It cannot validate wildcard names.
  gatewayHTTPRoute object: Routes the request to the solver with a temporary HTTPRoute.
    labels map: Labels for the HTTPRoute.
    parentRefs []object: The Gateways to which the HTTPRoute is attached.
      group string: The API group of the parent.
      kind string: The kind of the parent. Defaults to Gateway.
      name! string: The name of the parent.
      namespace string: The namespace of the parent.
      port integer: The port of the listener.
      sectionName string: The name of the listener.
    podTemplate any: Metadata and scheduling options for the solver Pod.
    serviceType string: The type of the solver Service: NodePort (the default) or ClusterIP.
  ingress object: Routes the request to the solver with an Ingress.
    class string: The value of the kubernetes.io/ingress.class annotation. Prefer ingressClassName.
    ingressClassName string: The IngressClass of the temporary Ingress.
    ingressTemplate any: Metadata for the temporary Ingress.
    name string: An existing Ingress to edit instead of creating one.
    podTemplate any: Metadata and scheduling options for the solver Pod.
    serviceType string: The type of the solver Service: NodePort (the default) or ClusterIP.
selector object: Selects the names for which this solver is used. Without it, this is the default solver.
  dnsNames []string: The exact DNS names.
  dnsZones []string: DNS zones, including their subdomains.
  matchLabels map: Labels that the Certificate must have.`;

export const issuer = `
spec! object: The desired state of the issuer. Exactly one type of issuer must be configured.
  acme object: Obtains certificates from an ACME server, such as Let's Encrypt.
    caBundle bytes: The CA certificates that verify the server, in PEM format.
    disableAccountKeyGeneration boolean: Requires an existing account key instead of generating one.
    email string: The email address of the account.
    enableDurationFeature boolean: Requests the duration of the Certificate from the server.
    externalAccountBinding object: Links the ACME account to an existing account at the CA.
      keyAlgorithm HS256|HS384|HS512: Deprecated. The algorithm is always HS256.
      keyID! string: The ID of the key at the CA.
      keySecretRef! secretRef: The Secret entry with the MAC key.
    preferredChain string: The common name of the preferred root CA, if the server offers several chains.
    privateKeySecretRef! secretRef: The Secret entry that stores the account key.
    profile string: The certificate profile to request from the server.
    server! string: The URL of the server's directory endpoint.
    skipTLSVerify boolean: Disables the verification of the server's certificate.
    solvers []solver: The methods that prove control of a domain.
  ca object: Signs certificates with a CA whose certificate and key are stored in a Secret.
    crlDistributionPoints []string: The URLs of revocation lists to include in issued certificates.
    issuingCertificateURLs []string: The URLs of the CA certificate to include in issued certificates.
    ocspServers []string: The URLs of OCSP responders to include in issued certificates.
    secretName! string: The Secret with the CA's tls.crt and tls.key. For a ClusterIssuer, it is in the cluster resource
      | namespace, which defaults to that of cert-manager.
  selfSigned object: Signs each certificate with its own private key.
    crlDistributionPoints []string: The URLs of revocation lists to include in issued certificates.
  vault object: Signs certificates with the PKI engine of HashiCorp Vault.
    auth! object: The method of authentication.
      appRole object: Authenticates with an AppRole.
        path! string: The mount path of the method.
        roleId! string: The ID of the role.
        secretRef! secretRef: The Secret entry with the secret ID.
      clientCertificate object: Authenticates with a client certificate.
        mountPath string: The mount path of the method.
        name string: The name of the certificate role.
        secretName string: The TLS Secret with the client certificate.
      kubernetes object: Authenticates with a ServiceAccount token.
        mountPath string: The mount path of the method.
        role! string: The Vault role to assume.
        secretRef secretRef: The Secret entry with the token.
        serviceAccountRef serviceAccountRef: The ServiceAccount for which a token is requested.
      tokenSecretRef secretRef: The Secret entry with a Vault token.
    caBundle bytes: The CA certificates that verify the server, in PEM format.
    caBundleSecretRef secretRef: The Secret entry with the CA certificates that verify the server.
    clientCertSecretRef secretRef: The Secret entry with the client certificate for mutual TLS.
    clientKeySecretRef secretRef: The Secret entry with the client key for mutual TLS.
    namespace string: The Vault namespace.
    path! string: The path of the signing endpoint, such as pki/sign/my-role.
    server! string: The URL of the server.
    serverName string: The hostname to expect in the server's certificate.
  venafi object: Obtains certificates from Venafi.
    cloud object: Uses the hosted service.
      apiTokenSecretRef! secretRef: The Secret entry with the API token.
      url string: The URL of the service.
    tpp object: Uses a Trust Protection Platform instance.
      caBundle bytes: The CA certificates that verify the server, in PEM format.
      caBundleSecretRef secretRef: The Secret entry with the CA certificates that verify the server.
      credentialsRef! object: The Secret with the credentials.
        name! string: The name of the Secret.
      url! string: The URL of the instance.
    zone! string: The policy zone that applies to all requests.
status object: The observed state of the issuer, which cert-manager maintains.
  acme object: The state of the ACME account.
    lastPrivateKeyHash string: A hash of the key with which the account was last registered.
    lastRegisteredEmail string: The email address with which the account was last registered.
    uri string: The URL of the account.
  conditions []condition: The conditions of the issuer. The known type is Ready.`;
