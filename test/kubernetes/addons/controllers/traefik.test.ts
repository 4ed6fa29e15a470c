// Tests Traefik, installed from its chart: class selection, routing, TLS and its limits.
import { expect, it } from 'vitest';
import { settledClusterState } from '../../../initialClusters.ts';
import { TerminalDriver } from '../../../terminalUser.ts';

const driver = new TerminalDriver(settledClusterState('standard', '2026-11-21T01:00:00Z'));

it('serves the Ingresses of its class', async () => {
  await driver.session([
    'helm install traefik traefik --repo https://traefik.github.io/charts --set service.type=NodePort,ports.web.nodePort=30080,ports.websecure.nodePort=30443',
    'kubectl run pond --image=hashicorp/http-echo --port=5678 --expose -- -text=pond; kubectl create service clusterip dry --tcp=80',
    "kubectl create ingress pond --rule='pond.lab/*=pond:5678' --rule='pond.lab/dry*=dry:80' --rule='gone.lab/*=gone:80'",
    "kubectl create ingress other --class=nginx --rule='other.lab/*=pond:5678'",
    "printf 'apiVersion: traefik.io/v1alpha1\\nkind: IngressRoute\\nmetadata: {name: r}' | kubectl apply -f -; sleep 60",
  ]);
  expect(
    await driver.session([
      'for at in pond.lab/a pond.lab/dry gone.lab/ other.lab/; do curl -s -H "Host: ${at%/*}" node01:30080/${at#*/}; done',
      'curl -skv -H "Host: pond.lab" https://node01:30443 2>&1 | grep -e subject -e ^pond',
      'kubectl logs deploy/traefik | cut -d" " -f2-',
      'kubectl get events --field-selector reason=NotSimulated -o custom-columns=:.involvedObject.kind --no-headers',
    ]),
  ).toMatchInlineSnapshot(`
    "candidate@base:~$ for at in pond.lab/a pond.lab/dry gone.lab/ other.lab/; do curl -s -H "Host: \${at%/*}" node01:30080/\${at#*/}; done
    pond
    no available server
    404 page not found
    404 page not found
    candidate@base:~$ curl -skv -H "Host: pond.lab" https://node01:30443 2>&1 | grep -e subject -e ^pond
    *  subject: CN=TRAEFIK DEFAULT CERT
    pond
    candidate@base:~$ kubectl logs deploy/traefik | cut -d" " -f2-
    ERR Cannot create service error="service not found" ingress=pond namespace=default providerName=kubernetes serviceName=gone
    Traefik's IngressRoute is not simulated. This is a limit of the lab. Use an Ingress.
    candidate@base:~$ kubectl get events --field-selector reason=NotSimulated -o custom-columns=:.involvedObject.kind --no-headers
    IngressRoute
    "
  `);
});
