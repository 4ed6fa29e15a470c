// Tests cert-manager: its CRDs, and the issuance and renewal of certificates.
import { expect, it } from 'vitest';
import { settledClusterState } from '../../../initialClusters.ts';
import { TerminalDriver } from '../../../terminalUser.ts';

const driver = new TerminalDriver(settledClusterState('standard', '2026-11-21T01:00:00Z'));
const screen = async (...lines: string[]): Promise<string> =>
  (await driver.session(lines)).replaceAll(/.*@base.*\n/g, '');
const apply = (kind: string, name: string, spec: object): string =>
  `echo '${JSON.stringify({ apiVersion: 'cert-manager.io/v1', kind, metadata: { name }, spec })}' | kubectl apply -f - > /dev/null`;
const saveEntry = (secret: string, key: string): string =>
  `kubectl get secret ${secret} -o jsonpath='{.data.${key}\\.crt}' | base64 -d > ${key}.crt`;

it('is installed, bootstraps a CA, and issues and renews certificates', async () => {
  // Documents its fields.
  expect(
    await screen(
      'helm install cert-manager oci://quay.io/jetstack/charts/cert-manager --version v1.18.2 -n cert-manager --create-namespace --set crds.enabled=true --wait | grep STATUS',
      'kubectl explain certificate.spec.subject | head -14',
    ),
  ).toMatchInlineSnapshot(`
    "STATUS: deployed
    GROUP:      cert-manager.io
    KIND:       Certificate
    VERSION:    v1

    FIELD: subject <Object>


    DESCRIPTION:
        The X.509 subject attributes to request for the certificate. The common name
        is set separately, in commonName. It cannot be combined with literalSubject.
        
    FIELDS:
      countries	<[]string>
        The countries (C) of the subject.
    "
  `);

  // Bootstraps a CA and signs a certificate with it.
  const subject = { organizations: ['Mill'], countries: ['NL'] };
  expect(
    await screen(
      apply('Certificate', 'web', {
        secretName: 'web',
        dnsNames: ['web.lab'],
        subject,
        duration: '1h',
        issuerRef: { name: 'ca' },
      }),
      'sleep 2; kubectl get cr web-1 -o jsonpath="{.status.conditions[1].message}"; echo',
      apply('ClusterIssuer', 'self', { selfSigned: {} }),
      apply('Issuer', 'ca', { ca: { secretName: 'root' } }),
      apply('Certificate', 'root', {
        secretName: 'root',
        commonName: 'root',
        isCA: true,
        issuerRef: { name: 'self', kind: 'ClusterIssuer' },
      }),
      "kubectl get issuers,certificates,cr,secrets | sed -E 's/ +(AGE|[0-9]+s)$//'",
      `${saveEntry('web', 'tls')}; ${saveEntry('web', 'ca')}; openssl verify -CAfile ca.crt tls.crt`,
      'openssl x509 -in tls.crt -noout -subject -issuer',
    ),
  ).toMatchInlineSnapshot(`
    "Referenced "Issuer" not found: issuer.cert-manager.io "ca" not found
    NAME                        READY
    issuer.cert-manager.io/ca   True

    NAME                               READY   SECRET
    certificate.cert-manager.io/root   True    root
    certificate.cert-manager.io/web    True    web

    NAME                                        APPROVED   DENIED   READY   ISSUER   REQUESTER
    certificaterequest.cert-manager.io/root-1   True                True    self     system:serviceaccount:cert-manager:cert-manager
    certificaterequest.cert-manager.io/web-1    True                True    ca       system:serviceaccount:cert-manager:cert-manager

    NAME          TYPE                DATA
    secret/root   kubernetes.io/tls   3
    secret/web    kubernetes.io/tls   3
    tls.crt: OK
    subject=C = NL, O = Mill
    issuer=CN = root
    "
  `);

  // Reissues a certificate after a change, after the loss of its Secret, and before it expires.
  const revision = 'kubectl get certificate web -o jsonpath={.status.revision}; echo';
  expect(
    await screen(
      `kubectl patch certificate web --type=merge -p '{"spec":{"dnsNames":["www.lab"]}}'; ${revision}`,
      `kubectl delete secret web; ${revision}`,
      `sleep 2500; ${revision}`,
    ),
  ).toMatchInlineSnapshot(`
    "certificate.cert-manager.io/web patched
    2
    secret "web" deleted from default namespace
    3
    4
    "
  `);

  // Leaves a Secret to the Certificate that it was issued for.
  expect(
    await screen(
      apply('Certificate', 'twin', { secretName: 'web', commonName: 'twin', issuerRef: { name: 'ca' } }),
      'kubectl get certificate twin -o jsonpath={.status.conditions[0].reason}; echo',
    ),
  ).toBe('IncorrectCertificate\n');

  // Encodes a literal subject in reverse order, and rejects an invalid one.
  const literal = (name: string, spec: object): string =>
    apply('Certificate', name, { secretName: name, issuerRef: { name: 'ca' }, ...spec });
  expect(
    await screen(
      literal('literal', { literalSubject: 'CN=shop, OU=Food\\2C Drink,C=DE' }),
      literal('malformed', { literalSubject: 'CN=shop,Sales' }),
      literal('mixed', { literalSubject: 'OU=Sales', commonName: 'shop' }),
      'kubectl wait certificate/literal --for=condition=Ready',
      saveEntry('literal', 'tls'),
      'openssl x509 -in tls.crt -noout -subject',
      `kubectl get certificate malformed mixed -o jsonpath='{range .items[*]}{.status.conditions[0].message}{"\\n"}{end}'`,
    ),
  ).toMatchInlineSnapshot(`
    "certificate.cert-manager.io/literal condition met
    subject=C = DE, OU = "Food, Drink", CN = shop
    spec.literalSubject: Invalid value: "CN=shop,Sales": not a valid distinguished name
    spec.literalSubject: Invalid value: "OU=Sales": cannot be combined with subject or commonName
    "
  `);

  // Creates a Certificate for an annotated Ingress, and reports that ACME is not simulated.
  expect(
    await screen(
      apply('ClusterIssuer', 'public', {
        acme: { server: 'https://acme.example.com', privateKeySecretRef: { name: 'a' } },
      }),
      "kubectl create ingress shop --rule='shop.lab/=shop:80,tls=shop-tls' --annotation=cert-manager.io/cluster-issuer=public",
      'kubectl get clusterissuer public -o wide; kubectl events --for certificate/shop-tls --types=Warning',
    ),
  ).toMatchInlineSnapshot(`
    "ingress.networking.k8s.io/shop created
    NAME     READY   STATUS                                                                                                  AGE
    public   False   cka-lab: the acme issuer is not simulated. This is a limit of the lab. Use a selfSigned or ca issuer.   0s
    LAST SEEN   TYPE      REASON         OBJECT                 MESSAGE
    0s          Warning   NotSimulated   Certificate/shop-tls   cka-lab: the acme issuer is not simulated. This is a limit of the lab. Use a selfSigned or ca issuer.
    "
  `);
});
