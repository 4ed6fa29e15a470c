// The fields of cert-manager's Certificate, CertificateRequest, Order and Challenge, in the format of schemaOutline.ts.

export const issuerReference = `
group string: The API group of the issuer. Defaults to cert-manager.io.
kind string: The kind of the issuer, such as Issuer or ClusterIssuer. Defaults to Issuer.
name! string: The name of the issuer.`;

export const secretKeyReference = `
key string: The key in the Secret's data. Some fields have a default key.
name! string: The name of the Secret.`;

export const condition = `
lastTransitionTime time: The time at which the status last changed.
message string: A human-readable description of the last change.
observedGeneration integer: The metadata.generation on which the condition is based.
reason string: A short, machine-readable reason for the last change.
status! True|False|Unknown: The status of the condition.
type! string: The type of the condition, such as Ready.`;

export const nameConstraint = `
dnsDomains []string: DNS domains.
emailAddresses []string: Email addresses.
ipRanges []string: IP address ranges in CIDR notation.
uriDomains []string: The domains of URIs.`;

export const certificate = `
spec object: The desired state of the Certificate.
  additionalOutputFormats []object: Further formats in which the key and the certificate are written to the Secret.
    type! DER|CombinedPEM: DER adds the entry key.der. CombinedPEM adds tls-combined.pem.
  commonName string: The common name (CN) of the subject, at most 64 characters long. TLS clients ignore it if the
    | certificate has subject alternative names. It cannot be combined with literalSubject.
  dnsNames []string: The DNS names to request as subject alternative names.
  duration string: The requested lifetime, as a Go duration such as 2160h. Defaults to 90 days, and must be at least
    | one hour. An issuer may ignore it.
  emailAddresses []string: The email addresses to request as subject alternative names.
  encodeUsagesInRequest boolean: Whether the key usages are included in the signing request. Defaults to true.
  ipAddresses []string: The IP addresses to request as subject alternative names.
  isCA boolean: Requests a certificate that can sign other certificates. This adds the usage "cert sign".
  issuerRef! issuerRef: The issuer that signs the certificate. An Issuer must be in the namespace of the Certificate,
    | while a ClusterIssuer can be used from any namespace.
  keystores object: Keystores to add to the Secret.
    jks object: A Java keystore, stored as keystore.jks.
      alias string: The alias of the key in the keystore. Defaults to "certificate".
      create! boolean: Whether the keystore is created.
      password string: The password of the keystore. It cannot be combined with passwordSecretRef.
      passwordSecretRef secretRef: The Secret entry that contains the password of the keystore.
    pkcs12 object: A PKCS #12 keystore, stored as keystore.p12.
      create! boolean: Whether the keystore is created.
      password string: The password of the keystore. It cannot be combined with passwordSecretRef.
      passwordSecretRef secretRef: The Secret entry that contains the password of the keystore.
      profile LegacyRC2|LegacyDES|Modern2023|Modern2026: The set of algorithms that protect the keystore.
  literalSubject string: The whole subject as an LDAP distinguished name, which fixes the order of its attributes. It
    | cannot be combined with subject or commonName.
  nameConstraints object: Limits the names for which a CA certificate may issue certificates.
    critical boolean: Whether the extension is marked as critical.
    excluded nameConstraint: The names that are forbidden, even if they are also permitted.
    permitted nameConstraint: The names that are allowed.
  otherNames []object: Subject alternative names of the type otherName.
    oid string: The object identifier in dotted notation.
    utf8Value string: The value of the name.
  privateKey object: Options for the private key.
    algorithm RSA|ECDSA|Ed25519: The key algorithm. Defaults to RSA.
    encoding PKCS1|PKCS8: The encoding of the key in the Secret. Defaults to PKCS1.
    rotationPolicy Never|Always: Whether a new key is generated each time the certificate is reissued.
    size integer: The key size in bits: 2048 (the default), 4096 or 8192 for RSA, and 256 (the default), 384 or 521 for
      | ECDSA.
  renewBefore string: How long before its expiry the certificate is renewed, as a Go duration of at least five minutes.
    | Defaults to one third of its lifetime. It cannot be combined with renewBeforePercentage.
  renewBeforePercentage integer: Like renewBefore, but as a percentage of the certificate's lifetime.
  renewal object: Restricts when the certificate is renewed.
    policy RenewBefore|Disabled: Whether the certificate is renewed automatically.
    windows []object: The periods in which a renewal may take place.
      cron! string: The start of the period, as a cron expression.
      timezone string: The time zone of the cron expression.
      windowDuration! string: The length of the period, as a Go duration.
  revisionHistoryLimit integer: The number of CertificateRequests to keep. Defaults to 1.
  secretName! string: The name of the Secret that cert-manager creates in the same namespace. It receives the private key
    | and the signed certificate.
  secretTemplate object: Metadata to copy to the Secret.
    annotations map: Annotations for the Secret.
    labels map: Labels for the Secret.
  signatureAlgorithm signatureAlgorithm: The algorithm of the signature. It must match the key algorithm.
  subject object: The X.509 subject attributes to request for the certificate. The common name is set separately, in
    | commonName. It cannot be combined with literalSubject.
    countries []string: The countries (C) of the subject.
    localities []string: The cities (L) of the subject.
    organizationalUnits []string: The organizational units (OU) of the subject.
    organizations []string: The organizations (O) of the subject.
    postalCodes []string: The postal codes of the subject.
    provinces []string: The states or provinces (ST) of the subject.
    serialNumber string: The serial number attribute of the subject.
    streetAddresses []string: The street addresses of the subject.
  uris []string: The URIs to request as subject alternative names.
  usages []usage: The key usages and extended key usages to request. Defaults to "digital signature" and
    | "key encipherment".
status object: The observed state of the Certificate, which cert-manager maintains.
  conditions []condition: The conditions of the Certificate. The known types are Ready and Issuing.
  failedIssuanceAttempts integer: The number of consecutive failures, which determines the delay before the next attempt.
  lastFailureTime time: The time of the last failure, if the last attempt failed.
  nextPrivateKeySecretName string: The temporary Secret that contains the key for the issuance in progress.
  notAfter time: The time at which the stored certificate expires.
  notBefore time: The time from which the stored certificate is valid.
  renewalTime time: The time at which the certificate will be renewed.
  revision integer: The number of times that the certificate has been issued.`;

export const certificateRequest = `
spec object: The desired state of the CertificateRequest.
  duration string: The requested lifetime of the certificate, as a Go duration.
  extra multimap: Further attributes of the user who created the request.
  groups []string: The groups of the user who created the request.
  isCA boolean: Requests a certificate that can sign other certificates.
  issuerRef! issuerRef: The issuer that signs the request.
  request! bytes: The X.509 certificate signing request in PEM format.
  uid string: The UID of the user who created the request.
  usages []usage: The key usages and extended key usages to request.
  username string: The name of the user who created the request.
status object: The observed state of the CertificateRequest, which cert-manager maintains.
  ca bytes: The certificate of the signing CA in PEM format, if it is known.
  certificate bytes: The signed certificate in PEM format.
  conditions []condition: The conditions of the request. The known types are Ready, InvalidRequest, Approved and Denied.
  failureTime time: The time at which the request failed.`;

export const order = `
spec! object: The certificate to order from an ACME server.
  commonName string: The common name in the request. It must also be in dnsNames or ipAddresses.
  dnsNames []string: The DNS names to validate.
  duration string: The requested lifetime of the certificate.
  ipAddresses []string: The IP addresses to validate.
  issuerRef! issuerRef: The ACME issuer that places the order.
  profile string: The certificate profile to request from the server.
  request! bytes: The certificate signing request that finalizes the order.
status object: The observed state of the Order.
  authorizations []object: The authorizations that the server requires.
    challenges []object: The challenges that the server offers.
      token! string: The token to present.
      type! string: The type of the challenge, such as http-01.
      url! string: The URL of the challenge.
    identifier string: The name to validate.
    initialState acmeState: The state of the authorization when it was first fetched.
    url! string: The URL of the authorization.
    wildcard boolean: Whether the authorization is for a wildcard name.
  certificate bytes: The issued certificate in PEM format.
  failureTime time: The time at which the order failed.
  finalizeURL string: The URL to which the signing request is sent.
  reason string: An explanation of the current state.
  state acmeState: The state of the order.
  url string: The URL of the order.`;

export const challenge = `
spec! object: The ACME challenge to solve.
  authorizationURL! string: The URL of the authorization that the challenge belongs to.
  dnsName! string: The name to validate, without a wildcard prefix.
  issuerRef! issuerRef: The ACME issuer that the challenge belongs to.
  key! string: The response to publish.
  solver! solver: The configuration that is used to solve the challenge.
  token! string: The token from the ACME server.
  type! HTTP-01|DNS-01: The type of the challenge.
  url! string: The URL of the challenge.
  wildcard boolean: Whether the challenge is for a wildcard name.
status object: The observed state of the Challenge.
  presented boolean: Whether the response has been published.
  processing boolean: Whether the challenge is scheduled to be solved.
  reason string: An explanation of the current state.
  state acmeState: The state of the challenge.`;
