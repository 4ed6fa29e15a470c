// Tests the Gateway API CRDs on a kubeadm cluster.
import { expect, it } from 'vitest';
import { Cluster } from '#cluster/index.ts';
import { currentRelease } from '#releases/index.ts';
import { TerminalDriver } from '../../terminalUser.ts';

it('has the standard channel kinds and no controller for them', async () => {
  const user = new TerminalDriver(
    Cluster.settled({ profile: 'gateway', release: currentRelease, now: Date.parse('2026-03-02T10:00:00Z') }),
  );
  expect(await user.type('kubectl api-resources --api-group=gateway.networking.k8s.io')).toMatchInlineSnapshot(`
    "candidate@base:~$ kubectl api-resources --api-group=gateway.networking.k8s.io
    NAME                 SHORTNAMES   APIVERSION                     NAMESPACED   KIND
    backendtlspolicies   btlspolicy   gateway.networking.k8s.io/v1   true         BackendTLSPolicy
    gatewayclasses       gc           gateway.networking.k8s.io/v1   false        GatewayClass
    gateways             gtw          gateway.networking.k8s.io/v1   true         Gateway
    grpcroutes                        gateway.networking.k8s.io/v1   true         GRPCRoute
    httproutes                        gateway.networking.k8s.io/v1   true         HTTPRoute
    listenersets         lset         gateway.networking.k8s.io/v1   true         ListenerSet
    referencegrants      refgrant     gateway.networking.k8s.io/v1   true         ReferenceGrant
    tcproutes                         gateway.networking.k8s.io/v1   true         TCPRoute
    tlsroutes                         gateway.networking.k8s.io/v1   true         TLSRoute
    udproutes                         gateway.networking.k8s.io/v1   true         UDPRoute
    "
  `);
  expect(
    await user.type(
      "kubectl explain gateway.spec.gatewayClassName | head -n 9; kubectl get gatewayclasses; kubectl get crds -o jsonpath='{.items[*].status.conditions[*].status}'",
    ),
  ).toMatchInlineSnapshot(`
    "candidate@base:~$ kubectl explain gateway.spec.gatewayClassName | head -n 9; kubectl get gatewayclasses; kubectl get crds -o jsonpath='{.items[*].status.conditions[*].status}'
    GROUP:      gateway.networking.k8s.io
    KIND:       Gateway
    VERSION:    v1

    FIELD: gatewayClassName <string>


    DESCRIPTION:
        GatewayClassName used for this Gateway. This is the name of a
    No resources found
    True True True True True True True True True True True True True True True True True True True True True True True True True True True True True True"
  `);
});
