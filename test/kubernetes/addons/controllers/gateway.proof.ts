// Tests NGINX Gateway Fabric in a cluster: the status of Gateways and routes, and request routing.
import { expect, it } from 'vitest';
import { expectMasked } from '../../../masks.ts';
import { initialClusterState } from '../../../practice/labs/learner.ts';
import { TerminalDriver } from '../../../terminalUser.ts';

const driver = new TerminalDriver(initialClusterState('gw'));
const screen = async (lines: readonly string[]): Promise<string> =>
  (await driver.session(lines)).replaceAll(/.*@base.*\n/g, '');
const apply = async (manifest: string): Promise<void> => {
  driver.cluster.state.base.files['/home/candidate/m.yaml'] = { text: manifest, mode: 0o644, owner: 'candidate' };
  await driver.type('kubectl apply -f m.yaml');
  driver.cluster.advance(driver.cluster.now + 20_000);
};

const conditions = (what: string): string =>
  `kubectl get ${what} -o jsonpath='{range .status.parents[*].conditions[*]}{.type}={.status} {.reason}: {.message}{"\\n"}{end}'`;

const mill = `
apiVersion: v1
kind: Pod
metadata: {name: corn, labels: {app: corn}}
spec: {containers: [{name: c, image: registry.k8s.io/e2e-test-images/agnhost:2.53, args: [netexec, --http-port=80]}]}
---
apiVersion: v1
kind: Service
metadata: {name: corn}
spec: {selector: {app: corn}, ports: [{port: 80}]}
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: gate}
spec: {gatewayClassName: edge, listeners: [{name: http, port: 80, protocol: HTTP, hostname: "*.mill.lab"}]}
`;
const route = (name: string, spec: string): string => `
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: ${name}}
spec: {${spec}}`;

it('serves routes and reports their status until the controller stops', { tags: ['nightly'] }, async () => {
  // A Gateway gets an address, and requests for its hostnames reach the routes' backends.
  await apply(
    mill +
      route(
        'corn',
        'parentRefs: [{name: gate}], hostnames: [corn.mill.lab], rules: [{backendRefs: [{name: corn, port: 80}]}]',
      ),
  );
  expectMasked(
    await screen(['kubectl get gateway,httproute,deployment,service -l app!=corn']),
  ).toBe(`NAME                                     CLASS   ADDRESS        PROGRAMMED   AGE
gateway.gateway.networking.k8s.io/gate   edge    172.30.1.200   True         20s

NAME                                       HOSTNAMES           AGE
httproute.gateway.networking.k8s.io/corn   ["corn.mill.lab"]   20s

NAME                        READY   UP-TO-DATE   AVAILABLE   AGE
deployment.apps/gate-edge   1/1     1            1           20s

NAME                 TYPE           CLUSTER-IP      EXTERNAL-IP    PORT(S)        AGE
service/corn  ClusterIP  <ip1>  <none>  80/TCP  20s
service/gate-edge  LoadBalancer  <ip2>  172.30.1.200  80:<port1>/TCP  20s
service/kubernetes   ClusterIP      10.96.0.1       <none>         443/TCP        75m
`);
  expect(
    await screen([
      'curl -s --resolve corn.mill.lab:80:172.30.1.200 corn.mill.lab/hostname; echo',
      "curl -s -o /dev/null -w '%{http_code}\\n' 172.30.1.200",
    ]),
  ).toBe('corn\n404\n');

  // A route reports its problems in its status.
  const to = 'rules: [{backendRefs: [{name: corn, port: 80}]}]';
  await apply(
    route('away', `parentRefs: [{name: gate, sectionName: https}], ${to}`) +
      route('other', `parentRefs: [{name: gate}], hostnames: [corn.town], ${to}`) +
      route('chaff', 'parentRefs: [{name: gate}], rules: [{backendRefs: [{name: chaff, port: 80}]}]') +
      route('port', 'parentRefs: [{name: gate}], rules: [{backendRefs: [{name: corn, port: 8080}]}]') +
      route(
        'far',
        'parentRefs: [{name: gate}], rules: [{backendRefs: [{name: kube-dns, namespace: kube-system, port: 53}]}]',
      ) +
      route('lost', `parentRefs: [{name: gates}], ${to}`),
  );
  const wrong = async (name: string): Promise<string[]> =>
    (await screen([conditions(`httproute ${name}`)])).split('\n').filter((line) => line.includes('=False'));
  expect(await wrong('away')).toEqual([
    'Accepted=False NoMatchingParent: The Listener is not found for this parent ref',
  ]);
  expect(await wrong('other')).toEqual([
    'Accepted=False NoMatchingListenerHostname: The Listener hostname does not match the Route hostnames',
  ]);
  expect(await wrong('chaff')).toEqual([
    'ResolvedRefs=False BackendNotFound: spec.rules[0].backendRefs[0].name: Not found: "chaff"',
  ]);
  expect(await wrong('port')).toEqual([
    'ResolvedRefs=False BackendNotFound: no matching port for Service corn and port 8080',
  ]);
  expect(await wrong('far')).toEqual([
    'ResolvedRefs=False RefNotPermitted: spec.rules[0].backendRefs[0].namespace: Forbidden: Backend ref to Service kube-system/kube-dns not permitted by any ReferenceGrant',
  ]);
  expect(await screen(['kubectl get httproute lost -o jsonpath={.status}'])).toBe('');

  // Without the controller, existing routes keep working and new ones are not served.
  await screen([
    'kubectl delete httproute chaff port far',
    'kubectl -n nginx-gateway scale deployment nginx-gateway --replicas=0',
  ]);
  await apply(
    route(
      'new',
      'parentRefs: [{name: gate}], hostnames: [new.mill.lab], rules: [{backendRefs: [{name: corn, port: 80}]}]',
    ),
  );
  const status = (host: string): string =>
    `curl -s -o /dev/null -w '%{http_code}\\n' -H 'Host: ${host}' 172.30.1.200/hostname`;
  expect(await screen([status('corn.mill.lab'), status('new.mill.lab')])).toBe('200\n404\n');

  // Without list permission, the controller logs an error and stays unready.
  await screen([
    'kubectl delete clusterrolebinding nginx-gateway',
    'kubectl -n nginx-gateway scale deployment nginx-gateway --replicas=1',
  ]);
  driver.cluster.advance(driver.cluster.now + 10_000);
  const log = await screen(['kubectl -n nginx-gateway logs deploy/nginx-gateway --tail=1']);
  expect(log.replace(/^\S+ \S+ +/, '')).toBe(
    '1 reflector.go:204] "Failed to watch" err="failed to list *v1.GatewayClass: gatewayclasses.gateway.networking.k8s.io is forbidden: User \\"system:serviceaccount:nginx-gateway:nginx-gateway\\" cannot list resource \\"gatewayclasses\\" in API group \\"gateway.networking.k8s.io\\" at the cluster scope" logger="UnhandledError" reflector="k8s.io/client-go/informers/factory.go:161" type="*v1.GatewayClass"\n',
  );
  expect(await screen(['kubectl -n nginx-gateway get deployment'])).toMatch(/nginx-gateway +0\/1/);
});

it('rejects a TLS handshake whose server name matches no listener', async () => {
  const own = new TerminalDriver(initialClusterState('gw'));
  const listener = (port: number, rest = ''): string =>
    `{name: p${port}, port: ${port}, protocol: HTTPS, tls: {certificateRefs: [{name: tls}]}, ${rest}}`;
  const spec = `{gatewayClassName: edge, listeners: [${listener(443, 'hostname: "*.mill.lab"')}, ${listener(8443)}]}`;
  await own.session([
    'openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=mill.lab -keyout tls.key -out tls.crt',
    'kubectl create secret tls tls --cert=tls.crt --key=tls.key',
    `echo '{apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: tls}, spec: ${spec}}' | kubectl apply -f -`,
    'sleep 40; IP=172.30.1.200',
  ]);
  expect(
    await own.session([
      'curl -sSk -H Host:corn.mill.lab https://$IP',
      'curl -sSk -H Host:corn.mill.lab --resolve corn.town:443:$IP https://corn.town',
      'wget --no-check-certificate https://$IP 2>&1 | tail -3',
      'openssl s_client -connect $IP:443 -servername corn.town </dev/null',
      'curl -skI --resolve corn.mill.lab:443:$IP https://corn.mill.lab | head -1',
      'curl -skI https://$IP:8443 | head -1',
    ]),
  ).toMatchInlineSnapshot(`
    "candidate@base:~$ curl -sSk -H Host:corn.mill.lab https://$IP
    curl: (35) OpenSSL/3.0.13: error:0A000458:SSL routines::tlsv1 unrecognized name
    candidate@base:~$ curl -sSk -H Host:corn.mill.lab --resolve corn.town:443:$IP https://corn.town
    curl: (35) OpenSSL/3.0.13: error:0A000458:SSL routines::tlsv1 unrecognized name
    candidate@base:~$ wget --no-check-certificate https://$IP 2>&1 | tail -3
    GnuTLS: A TLS fatal alert has been received.
    GnuTLS: received alert [112]: The server name sent was not recognized
    Unable to establish SSL connection.
    candidate@base:~$ openssl s_client -connect $IP:443 -servername corn.town </dev/null
    CONNECTED(00000003)
    0000000000000000:error:0A000458:SSL routines:ssl3_read_bytes:tlsv1 unrecognized name:../ssl/record/rec_layer_s3.c:1599:SSL alert number 112
    candidate@base:~$ curl -skI --resolve corn.mill.lab:443:$IP https://corn.mill.lab | head -1
    HTTP/1.1 404 Not Found
    candidate@base:~$ curl -skI https://$IP:8443 | head -1
    HTTP/1.1 404 Not Found
    "
  `);
});
